# SPDX-License-Identifier: GPL-3.0-or-later
# Paxos, as in "Paxos Made Simple": state, rules, flaws and invariants.

lockstep_optimise(2)
add_library(lockstep_paxos STATIC
  acceptor.cpp
  exploring.cpp
  facts.cpp
  invariants.cpp
  learner.cpp
  narration.cpp
  outbox.cpp
  paxos.cpp
  problems.cpp
  proposer.cpp
  start.cpp
  text.cpp
  topic.cpp
  verbs.cpp
  world.cpp)
target_link_libraries(lockstep_paxos
  PUBLIC lockstep_kernel
  PRIVATE lockstep_explorer)
