# SPDX-License-Identifier: GPL-3.0-or-later
# Skills, practice and exams.
target_sources(lockstep_session PRIVATE
    earlier_answers.cpp
    entry_grading.cpp
    held_rules.cpp
    problem_set.cpp
    set_file.cpp
    set_list.cpp
    set_problems.cpp
    set_store.cpp
    skill_book.cpp
    skill_log.cpp
    study_controller.cpp
    study_plan.cpp
    study_summary.cpp)
