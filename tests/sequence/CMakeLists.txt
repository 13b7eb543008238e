# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_sequence
  ../diagrams/sandbox_walk.cpp
  ../figures/raft_run.cpp
  random_runs_test.cpp
  space_time_test.cpp
  LIBS lockstep_figures lockstep_catalog lockstep_lab lockstep_lesson lockstep_clocks)
