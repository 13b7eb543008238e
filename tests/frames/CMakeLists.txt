# SPDX-License-Identifier: GPL-3.0-or-later
# The frame audit, which checks that the picture and the narration of every frame are true.
add_library(lockstep_frame_audit STATIC
  code_checks.cpp contents_checks.cpp geometry.cpp picture_checks.cpp rule_text_checks.cpp
  sentence_checks.cpp motion_checks.cpp scenario_checks.cpp slide_checks.cpp sources.cpp
  stage_checks.cpp viewer.cpp)
target_include_directories(lockstep_frame_audit PUBLIC ..)
target_link_libraries(lockstep_frame_audit PUBLIC
  lockstep_builder lockstep_catalog lockstep_session lockstep_svg lockstep_io lockstep_options)

add_executable(audit_frames main.cpp)
target_link_libraries(audit_frames PRIVATE lockstep_frame_audit)

add_executable(tell_stories stories_main.cpp)
target_link_libraries(tell_stories PRIVATE lockstep_frame_audit)

lockstep_test(test_frames audit_test.cpp beats_test.cpp geometry_test.cpp planted_faults_test.cpp
  answer_pictures_test.cpp repeated_text_test.cpp reported_words_test.cpp slide_checks_test.cpp
  callout_tail_test.cpp design_story_test.cpp phone_test.cpp stage_checks_test.cpp
  stories_test.cpp ../practice/wrong_rule_check.cpp
  LIBS lockstep_frame_audit)
lockstep_test(test_rule_pairs rule_pairs_test.cpp ../diagrams/sandbox_walk.cpp
  LIBS lockstep_frame_audit lockstep_lab)
