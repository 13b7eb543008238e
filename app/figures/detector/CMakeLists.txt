# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_figures_detector STATIC charts.cpp curve.cpp detector_figure.cpp
  generals_ladder.cpp heartbeat_graph.cpp lease_graph.cpp
  monitor.cpp score.cpp servers.cpp swim_ring.cpp
  frame.cpp)
target_link_libraries(lockstep_figures_detector
  PUBLIC lockstep_figures_tables PRIVATE lockstep_detector)
