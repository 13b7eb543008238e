# SPDX-License-Identifier: GPL-3.0-or-later
# The schemes against their papers, and what moves against theory.

lockstep_test(test_ring
  cache_test.cpp
  change_test.cpp
  claims_test.cpp
  flaws_test.cpp
  hashing_test.cpp
  input_test.cpp
  random_walk_test.cpp
  route_test.cpp
  schemes_test.cpp
  theory_test.cpp
  LIBS lockstep_lab lockstep_ring lockstep_explorer)
