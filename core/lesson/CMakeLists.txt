# SPDX-License-Identifier: GPL-3.0-or-later
# Lessons: reads them, plays them, grades answers and checks them. No Qt.
find_package(yaml-cpp REQUIRED)

# libcmark-gfm brings neither a CMake package nor a pkg-config file that
# Debian 12 and 13 agree on; its header and library lie in the usual places.
find_path(LOCKSTEP_CMARK_INCLUDE cmark-gfm.h REQUIRED)
find_library(LOCKSTEP_CMARK_LIBRARY cmark-gfm REQUIRED)
find_library(LOCKSTEP_CMARK_EXTENSIONS cmark-gfm-extensions REQUIRED) # tables

add_library(lockstep_lesson STATIC
  ahead.cpp ahead.h
  asked_facts.cpp asked_facts.h
  attempts.cpp
  branding.cpp branding.h
  checker.cpp checker.h
  choice_order.cpp choice_order.h
  comments.cpp comments.h comparison_block.cpp comparison_block.h
  counterparts.cpp
  course.cpp course_checker.cpp course.h
  distractors.cpp distractors.h control_range.cpp control_range.h
  excellence.cpp excellence.h
  faults.cpp faults.h
  figure_run.cpp figure_run.h files.cpp files.h
  front_matter.cpp front_matter.h
  glossary.cpp glossary.h goal_margin.cpp goal_margin.h
  goal_script.cpp goal_script.h goal_test.cpp goal_test.h
  goal_trial.cpp goal_trial.h grader.cpp grader.h
  history.cpp history.h
  ids.cpp ids.h
  image_metadata.cpp image_metadata.h images.cpp images.h
  lesson.cpp lesson.h limits.h
  link.cpp link.h
  link_ids.cpp link_ids.h
  markdown.cpp markdown.h cmark_tree.cpp cmark_tree.h
  math.cpp math.h
  math_spans.cpp math_spans.h
  math_symbols.cpp math_symbols.h
  math_text.cpp math_text.h
  misconceptions.cpp misconceptions.h
  next_others.cpp next_others.h
  next_question.cpp next_question.h
  node.cpp node.h
  outline.cpp outline.h
  pack.cpp pack.h placeholders.cpp placeholders.h
  page_player.cpp page_player.h
  progress.cpp progress.h quantity.cpp quantity.h
  reader.cpp reader.h referenced_file.cpp referenced_file.h
  rehearsal.cpp rehearsal.h
  results.cpp results.h
  review.cpp review.h
  run.cpp run.h
  sandbox.cpp sandbox.h
  sandbox_checker.cpp sandbox_checker.h
  sheet_builder.cpp sheet_builder.h
  sheet_reader.cpp sheet_reader.h
  side_by_side.cpp side_by_side.h
  skill_warnings.cpp skill_warnings.h
  slide_figure.cpp slide_figure.h start_content.cpp start_content.h
  stops.cpp stops.h
  stopwatch.cpp stopwatch.h
  task_reader.cpp task_reader.h
  tools.cpp tools.h
  topic_groups.cpp topic_groups.h
  trial.cpp trial.h
  view.cpp view.h
  view_reader.cpp view_reader.h
  warnings.cpp warnings.h
  yaml.cpp yaml.h
  yaml_text.cpp yaml_text.h
  markdown_source.cpp markdown_source.h
  plain_syntax.cpp plain_syntax.h
  markdown_nodes.cpp markdown_nodes.h)
target_include_directories(lockstep_lesson SYSTEM
  PRIVATE "${LOCKSTEP_CMARK_INCLUDE}")
# Debian 13 has yaml-cpp::yaml-cpp, Debian 12 yaml-cpp.
if(TARGET yaml-cpp::yaml-cpp)
  set(yaml yaml-cpp::yaml-cpp)
else()
  set(yaml yaml-cpp)
endif()
target_link_libraries(lockstep_lesson
  PUBLIC lockstep_exercises lockstep_gallery lockstep_script lockstep_catalog lockstep_kernel lockstep_options
  PRIVATE lockstep_io ${yaml} "${LOCKSTEP_CMARK_EXTENSIONS}" "${LOCKSTEP_CMARK_LIBRARY}")
lockstep_enable_exceptions(lockstep_lesson yaml.cpp)
include(gallery.cmake)
include(search.cmake)
include(vector_image.cmake)
