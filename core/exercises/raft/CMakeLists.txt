# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_exercises_raft STATIC
  consequence.cpp
  elections.cpp
  exercises.cpp
  node.cpp
  node_view.cpp
  reasons.cpp
  replication.cpp
  rounds.cpp
  rules.cpp
  steps.cpp
  tables.cpp)
target_link_libraries(lockstep_exercises_raft PRIVATE lockstep_sheets lockstep_raft lockstep_explorer)
