# SPDX-License-Identifier: GPL-3.0-or-later
# Draws slides and hands them to the writer of a file format.
add_library(lockstep_publish STATIC save.cpp save_document.cpp summary_pdf.cpp)
target_link_libraries(lockstep_publish PUBLIC lockstep_builder lockstep_slides lockstep_exporting)

# Writes the browser version with a teacher's lessons. It does not use Qt.
add_library(lockstep_site STATIC site.cpp site_folder.cpp site_lessons.cpp site_scorm.cpp)
set_target_properties(lockstep_site PROPERTIES AUTOMOC OFF)
target_link_libraries(lockstep_site
    PUBLIC lockstep_lesson lockstep_zip
    PRIVATE lockstep_io lockstep_svg)
