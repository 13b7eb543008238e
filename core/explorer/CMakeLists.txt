# SPDX-License-Identifier: GPL-3.0-or-later
# Every order of events, within bounds: the shortest counterexample.

find_package(Threads REQUIRED)

add_subdirectory(reach)

lockstep_optimise(2)
add_library(lockstep_explorer STATIC
  bounds.cpp
  breadth_first.cpp
  choices.cpp
  depth_first.cpp
  expansion.cpp
  pace.cpp
  random_walks.cpp
  replay.cpp
  report.cpp
  report_text.cpp
  search.cpp
  shorten.cpp
  thread_pool.cpp
  user_checks.cpp)
target_link_libraries(lockstep_explorer PUBLIC lockstep_script lockstep_kernel
  lockstep_options
  Threads::Threads)
lockstep_enable_exceptions(lockstep_explorer thread_pool.cpp)
