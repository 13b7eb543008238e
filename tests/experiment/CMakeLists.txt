# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_experiment calibration_test.cpp compare_test.cpp sweep_test.cpp verdict_test.cpp
  LIBS lockstep_compare)
