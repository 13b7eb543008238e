# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_theme
  QT
  contrast_test.cpp
  fast_stroke_test.cpp
  mono_test.cpp
  style_sheet_test.cpp
  widths_test.cpp
  LIBS lockstep_theme lockstep_drawing lockstep_qt)
