# SPDX-License-Identifier: GPL-3.0-or-later
# The topic with its example nodes and with stand-ins for programs. No process is started.

find_package(nlohmann_json REQUIRED)

lockstep_test(test_maelstrom
  examples_test.cpp
  own_program_test.cpp
  LIBS lockstep_lab lockstep_maelstrom lockstep_script nlohmann_json::nlohmann_json)
