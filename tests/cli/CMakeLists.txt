# SPDX-License-Identifier: GPL-3.0-or-later
# The program from outside: arguments, files, pipes, exit codes.
if(LOCKSTEP_CORE_ONLY)
  return()
endif()
lockstep_test(test_cli
  bad_input_test.cpp
  commands_test.cpp
  completion_test.cpp
  encoding_test.cpp
  export_test.cpp
  figures_test.cpp
  files_test.cpp
  fit_test.cpp
  help_test.cpp
  image_export_test.cpp
  import_test.cpp
  lessons_test.cpp
  notes_test.cpp
  process.cpp
  publish_test.cpp
  reach_test.cpp
  released_course_test.cpp
  rows_test.cpp
  setup_scripts_test.cpp
  starting_state_test.cpp
  topics_test.cpp
  user_files_test.cpp
  lecture_export_test.cpp
  LIBS lockstep_options lockstep_catalog lockstep_grading lockstep_lesson)
add_dependencies(test_cli lockstep lockstep-window)
target_compile_definitions(test_cli PRIVATE LOCKSTEP_HAS_MP4=$<TARGET_EXISTS:lockstep_film>)
lockstep_test(test_sweep_command process.cpp sweep_test.cpp
  LIBS lockstep_options lockstep_catalog lockstep_lesson lockstep_authoring
  lockstep_sanitizer_flag)
add_dependencies(test_sweep_command lockstep lockstep-window)
lockstep_test(test_privacy process.cpp outputs_test.cpp privacy_test.cpp
  LIBS lockstep_options lockstep_teach z)
add_dependencies(test_privacy lockstep lockstep-window)
target_compile_definitions(test_privacy PRIVATE LOCKSTEP_HAS_MP4=$<TARGET_EXISTS:lockstep_film>)
if(NOT LOCKSTEP_SANITIZE) # AddressSanitizer cannot start under ulimit -v
  target_sources(test_cli PRIVATE memory_limit_test.cpp)
endif()
