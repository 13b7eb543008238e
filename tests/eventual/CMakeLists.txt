# SPDX-License-Identifier: GPL-3.0-or-later
# What the copies say is in the scripts beside this file; here is what holds for all of them.

lockstep_test(test_eventual
  eventual_test.cpp
  explore_test.cpp
  figure_test.cpp
  items_test.cpp
  merge_test.cpp
  random_walk_test.cpp
  spread_test.cpp
  LIBS lockstep_lab lockstep_explorer lockstep_eventual lockstep_figures)
