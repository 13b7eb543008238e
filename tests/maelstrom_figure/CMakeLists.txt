# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_maelstrom_figure
  figure_test.cpp
  LIBS lockstep_lab lockstep_figures lockstep_figures_maelstrom lockstep_maelstrom)
