# SPDX-License-Identifier: GPL-3.0-or-later
# The smallest whole topic, with its picture and its lesson. It is not part of the program.

lockstep_test(test_ping
  figure.cpp
  ping_test.cpp
  topic.cpp
  LIBS lockstep_lab lockstep_explorer lockstep_figures lockstep_lesson)
