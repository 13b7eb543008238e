# SPDX-License-Identifier: GPL-3.0-or-later
# The lesson panel as a learner uses it: every page of every lesson.
if(TARGET lockstep_window)
  lockstep_test(test_lesson_panel
    layout_test.cpp
    lesson_panel_test.cpp
    report_test.cpp
    QT LIBS lockstep_window lockstep_session lockstep_lesson lockstep_catalog
            lockstep_figures Qt6::Test)
endif()
