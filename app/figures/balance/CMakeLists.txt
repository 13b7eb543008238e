# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_figures_balance STATIC
  balance_figure.cpp
  decision.cpp
  field.cpp
  nodes.cpp
  requests.cpp
  scene.cpp
  strips.cpp)
target_link_libraries(lockstep_figures_balance
  PUBLIC lockstep_figures_tables PRIVATE lockstep_balance)
