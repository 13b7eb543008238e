# SPDX-License-Identifier: GPL-3.0-or-later
# The state behind any front end: the run, playback, lesson flow and autosave. No Qt.
add_library(lockstep_session STATIC
    autosave.cpp
    fact_table.cpp
    first_run.cpp
    lesson_flow.cpp
    mend.cpp
    narration.cpp
    playback.cpp
    run.cpp
    sandbox_actions.cpp
    sandbox_model.cpp
    sandbox_rules.cpp
    sandbox_settings.cpp)
target_link_libraries(lockstep_session PUBLIC lockstep_lesson)
