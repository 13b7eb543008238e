# SPDX-License-Identifier: GPL-3.0-or-later
# Who is down? Heartbeats into two detectors at once, and SWIM.

add_library(lockstep_detector STATIC
  claims.cpp
  facts.cpp
  heartbeats.cpp
  phi.cpp
  score.cpp
  swim.cpp
  topic.cpp
  verbs.cpp
  world.cpp)
target_link_libraries(lockstep_detector
  PUBLIC lockstep_kernel
  PRIVATE lockstep_explorer)
