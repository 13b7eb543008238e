# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_exercises_paxos STATIC
  cells.cpp consequence.cpp node.cpp parts.cpp proposals.cpp requests.cpp
  roles.cpp)
target_link_libraries(lockstep_exercises_paxos
  PUBLIC lockstep_sheets
  PRIVATE lockstep_paxos lockstep_explorer)
