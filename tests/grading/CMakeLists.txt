# SPDX-License-Identifier: GPL-3.0-or-later
if(LOCKSTEP_CORE_ONLY)
  return()
endif()
lockstep_test(test_grading
  attempts_test.cpp
  gradebook_test.cpp
  roster_test.cpp
  roster_forms_test.cpp
  LIBS lockstep_grading lockstep_session)
lockstep_test(test_grade_command
  ../cli/process.cpp
  grade_command_test.cpp
  grade_controller_test.cpp
  LIBS lockstep_grades lockstep_packs)
add_dependencies(test_grade_command lockstep lockstep-window)
if(TARGET lockstep_window_hand_in)
  lockstep_test(test_hand_in hand_in_test.cpp
    QT LIBS lockstep_window_hand_in lockstep_window lockstep_figures Qt6::Test)
endif()
lockstep_test(test_grade_window
  ../cli/process.cpp
  grade_window_test.cpp
  QT LIBS lockstep_window_grade lockstep_window lockstep_figures Qt6::Test)
add_dependencies(test_grade_window lockstep lockstep-window)
