# SPDX-License-Identifier: GPL-3.0-or-later
# The cases from the literature are scripts beside this file; here is what holds in general.

lockstep_test(test_cap
  client_test.cpp
  explorer_test.cpp
  figure_test.cpp
  jepsen_formats_test.cpp
  jepsen_test.cpp
  judge_test.cpp
  linearizability_test.cpp
  model_definitions.cpp
  models_random_test.cpp
  models_test.cpp
  random_walk_test.cpp
  repair_test.cpp
  session_test.cpp
  LIBS lockstep_lab lockstep_explorer lockstep_figures lockstep_figures_cap lockstep_cap)
