# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_exercises_ring STATIC
  client_rounds.cpp client_view.cpp routing.cpp sheets.cpp)
target_link_libraries(lockstep_exercises_ring
  PRIVATE lockstep_sheets lockstep_ring)
