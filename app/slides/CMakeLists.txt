# SPDX-License-Identifier: GPL-3.0-or-later
# Slides and their layout, for the presentation and every export. No Qt.
add_library(lockstep_slides STATIC
    cue_slides.cpp
    diagram_check.cpp
    figure_slide.cpp
    html.cpp
    image_header.cpp
    live_deck.cpp
    live_slides.cpp
    note_check.cpp
    page_breaks.cpp page_layout.cpp
    placement.cpp
    placement_search.cpp
    math_delimiters.cpp
    math_layout.cpp
    renderer.cpp
    rich_text.cpp
    sheet_options.cpp
    slide.cpp
    slide_links.cpp
    summary_diagram.cpp
    table_layout.cpp
    text_column.cpp
    two_columns.cpp
    unseen_way.cpp
    uses.cpp
    way.cpp
    bidi.cpp
    number_input.cpp)
find_library(LOCKSTEP_FRIBIDI fribidi REQUIRED)
find_path(LOCKSTEP_FRIBIDI_INCLUDE fribidi.h PATH_SUFFIXES fribidi REQUIRED)
target_include_directories(lockstep_slides SYSTEM PRIVATE ${LOCKSTEP_FRIBIDI_INCLUDE})
target_link_libraries(lockstep_slides
    PUBLIC lockstep_lesson lockstep_figures lockstep_session PRIVATE lockstep_svg ${LOCKSTEP_FRIBIDI})
