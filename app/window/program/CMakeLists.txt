# SPDX-License-Identifier: GPL-3.0-or-later
# "Run my program": the dialog, and the sandbox's controls for the user's own nodes.
add_library(lockstep_window_program STATIC
    command_line.cpp program_actions.cpp program_dialog.cpp program_job.cpp)
target_link_libraries(lockstep_window_program
    PUBLIC lockstep_window lockstep_nodes
    PRIVATE lockstep_script)
