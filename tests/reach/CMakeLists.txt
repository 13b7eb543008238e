# SPDX-License-Identifier: GPL-3.0-or-later

lockstep_test(test_reach sampled_test.cpp search_test.cpp
  LONG_CASES "ReachSampled.Many*"
  LIBS lockstep_catalog lockstep_reach)
