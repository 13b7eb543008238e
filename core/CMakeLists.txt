# SPDX-License-Identifier: GPL-3.0-or-later
# Plain C++: no Qt, no clock on the wall, no threads outside the explorer.

if(NOT COMMAND lockstep_folders_with)
  message(FATAL_ERROR "Use Lockstep's top-level folder instead of core/")
endif()

lockstep_folders_with(LOCKSTEP_TOPICS "${CMAKE_CURRENT_SOURCE_DIR}/topics" topic.cpp)

lockstep_optimise(1)
lockstep_disable_exceptions()

add_subdirectory(base)
add_subdirectory(kernel)
add_subdirectory(platform)
add_subdirectory(io)
add_subdirectory(requests)
add_subdirectory(table)
foreach(topic IN LISTS LOCKSTEP_TOPICS)
  add_subdirectory(topics/${topic})
endforeach()
add_subdirectory(catalog)
add_subdirectory(script)
add_subdirectory(explorer)
add_subdirectory(experiment)
if(NOT EMSCRIPTEN)
  add_subdirectory(api)
  include(cmake/library.cmake)
endif()

if(NOT LOCKSTEP_LIBRARY_ONLY)
  add_subdirectory(exercises)
  add_subdirectory(lesson)
  add_subdirectory(practice)
  add_subdirectory(grading)
  add_subdirectory(authoring)
endif()
