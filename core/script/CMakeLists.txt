# SPDX-License-Identifier: GPL-3.0-or-later
# The script language: reading it, playing it, telling of it, recordings.

add_library(lockstep_script STATIC
  action_arguments.cpp action_reader.cpp
  action_text.cpp
  beside.cpp
  check_facts.cpp
  check_values.cpp
  command_reader.cpp
  compare.cpp
  exemptions.cpp
  expression.cpp
  expression_reader.cpp
  head.cpp
  header_warnings.cpp
  importing.cpp
  invariants.cpp
  json.cpp
  json_lines.cpp
  line_reader.cpp
  lines.cpp
  message_selector.cpp
  newcomers.cpp note_line.cpp
  operand_reader.cpp
  part_lines.cpp
  player.cpp
  reader.cpp
  recording.cpp
  released.cpp
  runaway.cpp
  servers.cpp
  setting_id.cpp
  states.cpp
  text.cpp
  vocabulary.cpp
  words.cpp
  saved_text.cpp)
target_link_libraries(lockstep_script
  PUBLIC lockstep_kernel lockstep_options
  PRIVATE lockstep_io lockstep_table)
# Recordings carry the program's version.
target_compile_definitions(lockstep_script
  PRIVATE "LOCKSTEP_VERSION=\"${PROJECT_VERSION}\"")
