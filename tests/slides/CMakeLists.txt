# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_slides
  cue_slides_test.cpp
  diagram_check_test.cpp
  every_stop_test.cpp
  hidden_flaw_test.cpp
  math_test.cpp
  layouts_test.cpp
  LIBS lockstep_slides lockstep_catalog)
lockstep_test(test_projector clicker_test.cpp projector_test.cpp LIBS lockstep_slides lockstep_catalog)
lockstep_test(test_polls polls_test.cpp summary_diagram_test.cpp pasted_text_test.cpp
  LIBS lockstep_slides lockstep_practice lockstep_catalog)
