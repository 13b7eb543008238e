# SPDX-License-Identifier: GPL-3.0-or-later
# A test for each sentence of "Paxos Made Simple" that says what must be.

lockstep_test(test_paxos
  abandoning_test.cpp
  board_test.cpp
  choosing_test.cpp
  counting_test.cpp
  explorer_test.cpp
  figure_test.cpp
  flaws_test.cpp
  learning_test.cpp
  multi_test.cpp
  random_walk_test.cpp
  reconfiguration_test.cpp
  start_test.cpp
  LONG_CASES PaxosCountingLong.*
  LIBS lockstep_figure_dump lockstep_lab lockstep_figures lockstep_paxos lockstep_explorer)
