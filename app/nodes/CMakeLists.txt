# SPDX-License-Identifier: GPL-3.0-or-later
# Runs the user's Maelstrom nodes, for the command line and the window. No Qt.

find_package(Threads REQUIRED)

add_library(lockstep_nodes STATIC
    program.cpp
    random_schedule.cpp
    report.cpp
    schedule.cpp
    search.cpp)
target_link_libraries(lockstep_nodes
    PUBLIC lockstep_options lockstep_kernel
    PRIVATE lockstep_maelstrom lockstep_script lockstep_supervised Threads::Threads)
set_target_properties(lockstep_nodes PROPERTIES AUTOMOC OFF)
