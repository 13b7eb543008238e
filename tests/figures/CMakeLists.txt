# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_figures
  ../explorer/lock_topic.cpp
  catalog_test.cpp
  chart_test.cpp
  first_look_test.cpp
  golden.cpp
  golden.h
  hush_test.cpp
  names_test.cpp
  observe_figure_test.cpp
  overlap_test.cpp
  panel_layout_test.cpp
  plain_test.cpp
  raft_figure_test.cpp
  raft_goldens_test.cpp
  raft_run.cpp
  raft_run.h
  raft_stage_test.cpp
  ring_charts_test.cpp
  ring_figure_test.cpp
  scale_figure_test.cpp
  scripted_picture.h
  small_worlds_test.cpp
  steady_traffic_test.cpp
  tight_room_test.cpp
  topic_goldens_test.cpp
  LIBS lockstep_figure_dump lockstep_figures lockstep_figures_ring lockstep_catalog
    lockstep_lab lockstep_lesson)
