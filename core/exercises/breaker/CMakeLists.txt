# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_exercises_breaker STATIC
  inputs.cpp node.cpp rounds.cpp traces.cpp)
target_link_libraries(lockstep_exercises_breaker
  PRIVATE lockstep_sheets lockstep_breaker)
