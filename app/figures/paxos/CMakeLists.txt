# SPDX-License-Identifier: GPL-3.0-or-later
add_library(lockstep_figures_paxos STATIC
    attempts.cpp
    ballots.cpp
    cluster_layout.cpp
    cluster_network.cpp
    cluster_nodes.cpp
    draft.cpp
    draft_diagram.cpp
    draft_nodes.cpp
    frame_cluster.cpp
    frame_tables.cpp
    paxos_figure.cpp
    phases.cpp
    shapes.cpp
    slot_table.cpp
    words.cpp
    cluster_quorums.cpp)
target_link_libraries(lockstep_figures_paxos PUBLIC lockstep_figures_tables)
if(TARGET lockstep_paxos)
  target_link_libraries(lockstep_figures_paxos PUBLIC lockstep_paxos)
endif()
