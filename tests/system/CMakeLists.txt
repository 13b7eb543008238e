# SPDX-License-Identifier: GPL-3.0-or-later
# The plain cases are the scripts beside this file; here are walks by chance
# and numbers over many calls.

lockstep_test(test_system
  figure_test.cpp
  orders_test.cpp
  random_walk_test.cpp
  shedding_test.cpp
  system_test.cpp
  LIBS lockstep_lab lockstep_system lockstep_figures)
