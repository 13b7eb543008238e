# SPDX-License-Identifier: GPL-3.0-or-later
# What learners are shown, and what becomes of their work when lessons change.
if(LOCKSTEP_CORE_ONLY)
  return()
endif()
add_library(lockstep_test_archive STATIC archive.cpp)
target_include_directories(lockstep_test_archive PUBLIC ..)
target_link_libraries(lockstep_test_archive PUBLIC lockstep_grading)

lockstep_test(test_released
  choice_order_test.cpp
  mistakes_test.cpp
  saved_work_test.cpp
  seeded_skills_test.cpp
  LIBS lockstep_test_archive lockstep_session lockstep_suspend_data)
lockstep_test(test_released_links
  documents_test.cpp
  link_ids_test.cpp
  released_links_test.cpp
  LIBS lockstep_authoring lockstep_builder lockstep_compare lockstep_deck_import lockstep_slides)

# Teachers' own copies of what each release shipped, and the ids that its diagrams offered.
add_library(lockstep_test_item_list STATIC item_list.cpp)
target_include_directories(lockstep_test_item_list PUBLIC ..)
target_link_libraries(lockstep_test_item_list PUBLIC lockstep_builder lockstep_catalog)
lockstep_test(test_released_diagrams
  asked_facts_test.cpp
  missing_items_test.cpp
  own_copies_test.cpp
  released_items_test.cpp
  LIBS lockstep_test_item_list lockstep_session)

add_executable(archive_diagrams archive_diagrams.cpp)
target_link_libraries(archive_diagrams PRIVATE lockstep_test_item_list lockstep_io)

add_executable(archive_lessons archive_lessons.cpp)
target_link_libraries(archive_lessons PRIVATE lockstep_test_archive lockstep_io)
