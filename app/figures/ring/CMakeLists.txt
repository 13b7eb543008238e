# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_figures_ring STATIC
    boxes.cpp
    charts.cpp
    circle.cpp
    editor.cpp
    edits.cpp
    frames.cpp
    gestures.cpp
    keys.cpp
    lookup.cpp
    point_labels.cpp
    problems.cpp
    ring_figure.cpp
    ring_frame.cpp
    shares.cpp
    words.cpp)
target_link_libraries(lockstep_figures_ring PUBLIC lockstep_figures_tables)
if(TARGET lockstep_ring)
  target_link_libraries(lockstep_figures_ring PUBLIC lockstep_ring)
endif()
