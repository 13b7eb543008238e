# SPDX-License-Identifier: GPL-3.0-or-later
# "Run my program" in the real window.
if(TARGET lockstep_window AND TARGET lockstep-supervisor)
  lockstep_test(test_program_window program_window_test.cpp
    QT LIBS lockstep_window_program lockstep_window lockstep_session lockstep_lesson
            lockstep_catalog lockstep_figures Qt6::Test)
  target_compile_definitions(test_program_window
    PRIVATE "LOCKSTEP_SUPERVISOR_PATH=\"$<TARGET_FILE:lockstep-supervisor>\"")
endif()
