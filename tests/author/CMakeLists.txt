# SPDX-License-Identifier: GPL-3.0-or-later
# The lesson editor in the real window.
if(TARGET lockstep_window)
  lockstep_test(test_author editor_test.cpp pdf_text_test.cpp
    QT LIBS lockstep_window_author lockstep_window lockstep_session lockstep_lesson
            lockstep_catalog lockstep_figures Qt6::Test)
endif()
