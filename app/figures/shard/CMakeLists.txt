# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_figures_shard STATIC decision.cpp heads.cpp layout.cpp network.cpp
  shard_figure.cpp shards.cpp words.cpp
  frame.cpp)
target_link_libraries(lockstep_figures_shard PUBLIC lockstep_figures_tables)
if(TARGET lockstep_shard)
  target_link_libraries(lockstep_figures_shard PUBLIC lockstep_shard)
endif()
