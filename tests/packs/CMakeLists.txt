# SPDX-License-Identifier: GPL-3.0-or-later
# Course packs as folders and zip files, and the templates for authors.
lockstep_test(test_packs packs_test.cpp LIBS lockstep_packs lockstep_session lockstep_slides z)
lockstep_test(test_browser_files identity_test.cpp opened_files_test.cpp student_copy_test.cpp
  LIBS lockstep_grading lockstep_opened_files lockstep_practice lockstep_site)
lockstep_test(test_decks deck_content_test.cpp deck_import_test.cpp deck_property_test.cpp
  outside_files_test.cpp placeholders_test.cpp slide_text_test.cpp
  LIBS lockstep_opened_files lockstep_authoring lockstep_slides)
