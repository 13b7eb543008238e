# SPDX-License-Identifier: GPL-3.0-or-later
# Copies that anybody may change, and how they become the same again.

add_library(lockstep_eventual STATIC
  claims.cpp
  cost.cpp
  edit.cpp
  facts.cpp
  items.cpp
  links.cpp
  merge.cpp
  spread.cpp
  state.cpp
  text.cpp
  topic.cpp)
target_link_libraries(lockstep_eventual
  PUBLIC lockstep_kernel
  PRIVATE lockstep_explorer)
lockstep_compile_in_unit(lockstep_eventual replication)
