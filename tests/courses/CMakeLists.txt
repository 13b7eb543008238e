# SPDX-License-Identifier: GPL-3.0-or-later
# Course packs, live reload and practice in the real window, offscreen.
if(TARGET lockstep_window)
  lockstep_test(test_courses courses_test.cpp fake_browser.h
    QT LIBS lockstep_window lockstep_session lockstep_lesson lockstep_catalog lockstep_figures
            Qt6::Test)
  set_target_properties(test_courses PROPERTIES AUTOMOC ON)
endif()
