# SPDX-License-Identifier: GPL-3.0-or-later
# Searches for a run that ends in a given state.

add_library(lockstep_reach STATIC
  attempt.cpp
  constraints.cpp
  general_search.cpp
  given_search.cpp
  moves.cpp
  plan_search.cpp
  referee.cpp
  script_writer.cpp
  search.cpp
  target.cpp)
target_link_libraries(lockstep_reach PUBLIC lockstep_explorer)
