# SPDX-License-Identifier: GPL-3.0-or-later
# The script language, and the scripts of all topics with what they print.
lockstep_test(test_script
  action_text_test.cpp
  beside_test.cpp
  condition_test.cpp
  expression_test.cpp
  fact_kinds_test.cpp
  golden.cpp
  goldens_test.cpp
  head_test.cpp
  hostile_test.cpp
  joining_test.cpp
  json_test.cpp
  note_test.cpp
  open_offers_test.cpp
  play_test.cpp
  reader_test.cpp
  recording_test.cpp
  released_test.cpp
  saving_test.cpp
  words_test.cpp
  LIBS lockstep_lab lockstep_raft)
