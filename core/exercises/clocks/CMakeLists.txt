# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_exercises_clocks STATIC
  calculation.cpp lanes.cpp relations.cpp timestamps.cpp)
target_link_libraries(lockstep_exercises_clocks
  PRIVATE lockstep_sheets lockstep_clocks)
