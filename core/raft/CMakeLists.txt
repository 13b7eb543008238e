# SPDX-License-Identifier: GPL-3.0-or-later
# Raft: state, rules, flaws and invariants.

lockstep_optimise(3)
add_library(lockstep_raft STATIC
  clients.cpp
  disk.cpp
  election.cpp
  exploring.cpp
  facts.cpp
  install_snapshot.cpp
  invariants.cpp
  membership.cpp
  raft.cpp
  replication.cpp
  start.cpp
  state_machine.cpp
  topic.cpp
  votes.cpp)
target_link_libraries(lockstep_raft
  PUBLIC lockstep_kernel
  PRIVATE lockstep_explorer)
