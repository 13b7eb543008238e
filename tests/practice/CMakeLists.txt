# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_practice practice_test.cpp wrong_rule_check.cpp wrong_rules_test.cpp
  LIBS lockstep_practice lockstep_slides)
target_compile_definitions(test_practice PRIVATE
  "MANUAL_PAGE=\"${PROJECT_SOURCE_DIR}/resources/manual/variable-questions.md\"")

# For proofreading: sample_practice FILE [VARIANTS [QUESTION-ID]]
add_executable(sample_practice sample_practice.cpp)
target_link_libraries(sample_practice PRIVATE lockstep_practice lockstep_options)

add_executable(check_wrong_rules check_wrong_rules.cpp wrong_rule_check.cpp)
target_include_directories(check_wrong_rules PRIVATE "${PROJECT_SOURCE_DIR}/tests")
target_link_libraries(check_wrong_rules PRIVATE lockstep_practice lockstep_options)
