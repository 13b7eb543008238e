# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_quiz export_test.cpp dialog_test.cpp sheets_test.cpp samples.h
  QT LIBS lockstep_quiz lockstep_window_quiz lockstep_packs lockstep_catalog lockstep_qt Qt6::Test)
add_dependencies(test_quiz lockstep lockstep-window)
