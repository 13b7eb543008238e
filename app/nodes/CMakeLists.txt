# SPDX-License-Identifier: GPL-3.0-or-later
# Runs the user's Maelstrom nodes, for the command line and the window. No Qt.

find_package(Threads REQUIRED)

# The starter nodes are embedded here because the browser does not link this library.
set(starters "${PROJECT_SOURCE_DIR}/resources/nodes")
file(GLOB starterFiles CONFIGURE_DEPENDS
    "${starters}/README.md" "${starters}/python/*.py" "${starters}/javascript/*.js")
set(embeddedStarters "${CMAKE_CURRENT_BINARY_DIR}/embedded_starters.cpp")
lockstep_embed_files("${embeddedStarters}"
    FUNCTION nodes::embeddedStarters ROOT "${starters}" FILES ${starterFiles})
set_source_files_properties("${embeddedStarters}" PROPERTIES
    COMPILE_OPTIONS "-include;${CMAKE_CURRENT_SOURCE_DIR}/starter_files.h")

add_library(lockstep_nodes STATIC
    "${embeddedStarters}"
    empty_checks.cpp
    program.cpp
    random_schedule.cpp
    reply_chains.cpp
    report.cpp
    saved_run.cpp
    schedule.cpp
    search.cpp
    starters.cpp)
target_link_libraries(lockstep_nodes
    PUBLIC lockstep_options lockstep_kernel
    PRIVATE lockstep_io lockstep_maelstrom lockstep_script lockstep_supervised Threads::Threads)
set_target_properties(lockstep_nodes PROPERTIES AUTOMOC OFF)
