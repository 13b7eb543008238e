# SPDX-License-Identifier: GPL-3.0-or-later
# Autosaving: the store, each kind of document, and two windows that are killed.
lockstep_test(test_saved_files saved_files_test.cpp LIBS lockstep_io)

if(TARGET lockstep_window)
  lockstep_test(test_autosaves autosaves_test.cpp editing_window.cpp two_windows_test.cpp
    QT LIBS lockstep_window lockstep_lesson lockstep_catalog lockstep_script Qt6::Test)
endif()
