# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_figures_system STATIC
  boxes.cpp
  dashboard.cpp
  orders.cpp
  system_figure.cpp
  tokens.cpp)
target_link_libraries(lockstep_figures_system
  PUBLIC lockstep_figures_catalog
  PRIVATE lockstep_system lockstep_figures_breaker)
