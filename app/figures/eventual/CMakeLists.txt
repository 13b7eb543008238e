# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_figures_eventual STATIC charts.cpp copies.cpp eventual_figure.cpp field.cpp
  frame.cpp)
target_link_libraries(lockstep_figures_eventual
  PUBLIC lockstep_figures_tables PRIVATE lockstep_eventual)
