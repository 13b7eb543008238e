# SPDX-License-Identifier: GPL-3.0-or-later
# The public API, through its headers and its archive only.
lockstep_test(test_library
  ../cli/process.cpp algorithms_test.cpp misuse_test.cpp packaging_test.cpp
  simulation_test.cpp warnings_test.cpp
  LONG_CASES "*FromAGitUrl*" LIBS Lockstep::core lockstep_sanitizer_flag)

# Gives the linter a compile command for each example.
file(GLOB examples "${PROJECT_SOURCE_DIR}/core/examples/*/main.cpp")
add_library(library_examples OBJECT EXCLUDE_FROM_ALL ${examples})
set_target_properties(library_examples PROPERTIES UNITY_BUILD OFF)
target_link_libraries(library_examples PRIVATE Lockstep::core lockstep_options GTest::gtest)
