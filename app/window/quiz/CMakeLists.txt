# SPDX-License-Identifier: GPL-3.0-or-later
# The dialog that exports quizzes and exams.
add_library(lockstep_window_quiz STATIC quiz_dialog.cpp)
target_link_libraries(lockstep_window_quiz PUBLIC lockstep_window PRIVATE lockstep_quiz)
