# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_figures_clocks STATIC
  clocks_figure.cpp diagram.cpp editor.cpp event_labels.cpp gestures.cpp history_edits.cpp icons.cpp
  keys.cpp log_overview.cpp process_labels.cpp reach_target.cpp starting_state.cpp
  frame.cpp)
target_link_libraries(lockstep_figures_clocks PUBLIC lockstep_figures_catalog
  PRIVATE lockstep_clocks lockstep_script)
