# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_exercises_balance STATIC
  eligible.cpp harm.cpp node.cpp picks.cpp rounds.cpp routing.cpp)
target_link_libraries(lockstep_exercises_balance
  PRIVATE lockstep_sheets lockstep_balance)
