# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_drawing
  dump_test.cpp spoilers_test.cpp
  hatch_test.cpp
  layout_test.cpp
  motion_test.cpp
  shapes_test.cpp
  text_width_test.cpp
  touch_test.cpp
  LIBS lockstep_figure_dump lockstep_drawing)
