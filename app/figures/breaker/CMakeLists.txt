# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_figures_breaker STATIC
  breaker_figure.cpp call_graph.cpp calls_strip.cpp graph_frame.cpp hosts.cpp reason.cpp
  run_controls.cpp set_up_card.cpp set_up_state.cpp signs.cpp states.cpp throttle.cpp)
target_link_libraries(lockstep_figures_breaker
  PUBLIC lockstep_figures_tables PRIVATE lockstep_breaker)
