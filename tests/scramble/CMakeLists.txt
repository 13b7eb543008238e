# SPDX-License-Identifier: GPL-3.0-or-later
# Checks that no behavior depends on the wording of user-visible text.
lockstep_test(test_scramble scramble_test.cpp scrambler.cpp scrambler.h
  LIBS lockstep_figures lockstep_catalog lockstep_lesson)
