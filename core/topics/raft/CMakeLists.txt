# SPDX-License-Identifier: GPL-3.0-or-later
# Raft: state, rules, flaws and invariants.

lockstep_optimise(2)
# All files are one unit, in which GCC would stop inlining before the rules.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=inline-unit-growth=100>)
add_library(lockstep_raft STATIC
  clients.cpp
  disk.cpp
  election.cpp
  exploring.cpp
  facts.cpp
  install_snapshot.cpp
  invariants.cpp
  membership.cpp
  narration.cpp
  problems.cpp
  quorum.cpp
  raft.cpp
  replication.cpp
  start.cpp
  state_machine.cpp
  topic.cpp
  votes.cpp)
target_link_libraries(lockstep_raft
  PUBLIC lockstep_kernel
  PRIVATE lockstep_explorer)
