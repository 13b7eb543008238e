# SPDX-License-Identifier: GPL-3.0-or-later
# Results files, and the grades that are computed from them. No Qt.

add_library(lockstep_grading STATIC
  class_summary.cpp class_summary.h
  gradebook.cpp gradebook.h
  grader.cpp grader.h
  names.cpp names.h
  results_file.cpp results_file.h
  roster.cpp roster.h
  roster_column.cpp
  roster_layout.cpp roster_layout.h
  roster_match.cpp
  score.cpp score.h
  suggestions.cpp suggestions.h
  uploader.cpp uploader.h
  roster_index.cpp roster_index.h
  roster_students.cpp
  roster_table.cpp roster_table.h)
target_link_libraries(lockstep_grading
  PUBLIC lockstep_lesson lockstep_table
  PRIVATE lockstep_io)
# The browser links only results_file.cpp and score.cpp.
if(EMSCRIPTEN)
  set_target_properties(lockstep_grading PROPERTIES UNITY_BUILD OFF)
endif()
