# SPDX-License-Identifier: GPL-3.0-or-later
# Moments to figures, a folder a topic: no Qt.
if(NOT TARGET lockstep_kernel)
  return()
endif()
lockstep_folders_with(LOCKSTEP_FIGURE_TOPICS "${CMAKE_CURRENT_SOURCE_DIR}" CMakeLists.txt)

add_library(lockstep_figures_catalog STATIC action_sentence.cpp aliases.cpp caption.cpp catalog.cpp chart.cpp kit/legend.cpp
  emphasis.cpp kit/graph.cpp header_edits.cpp panel_layout.cpp frame_traits.cpp
  kit/marks.cpp kit/names.cpp kit/packets.cpp plain.cpp kit/table_layout.cpp kit/widgets.cpp
  kit/sequence.cpp kit/sequence_layout.cpp kit/sequence_marks.cpp kit/sequence_reader.cpp
  kit/sequence_arrows.cpp kit/sequence_cut.cpp kit/sequence_lanes.cpp kit/sequence_notes.cpp kit/sequence_votes.cpp
  kit/sequence_header.cpp kit/sequence_labels.cpp kit/sequence_panel.cpp kit/sequence_story.cpp)
target_sources(lockstep_figures_catalog PRIVATE kit/graph_arrows.cpp kit/graph_layout.cpp
  kit/graph_traffic.cpp kit/node_graph.cpp kit/partition_line.cpp
  kit/step_traffic.cpp kit/sequence_answers.cpp)
target_sources(lockstep_figures_catalog PRIVATE kit/card_graph.cpp kit/card_layout.cpp
  kit/channel_traffic.cpp resting_frame.cpp kit/node_card.cpp kit/state_value.cpp
  kit/tally.cpp kit/hiding.cpp kit/brief_frame.cpp kit/tally_dots.cpp)
target_link_libraries(lockstep_figures_catalog PUBLIC lockstep_drawing lockstep_kernel
  lockstep_figures_spacing PRIVATE lockstep_table)

# These searches run at every frame.
add_library(lockstep_figures_spacing STATIC kit/message_spacing.cpp kit/obstacles.cpp
  kit/token_spacing.cpp kit/token_way.cpp)
lockstep_level_options(optimized 2)
target_compile_options(lockstep_figures_spacing PRIVATE ${optimized})
target_link_libraries(lockstep_figures_spacing PUBLIC lockstep_drawing lockstep_kernel)

# What the controllers draw on top of a figure.
add_library(lockstep_figures_overlays STATIC cue_card.cpp drag_marks.cpp free_spot.cpp coverage.cpp
  problem_card.cpp)
target_link_libraries(lockstep_figures_overlays PUBLIC lockstep_figures_catalog)

add_library(lockstep_figures_plots STATIC plot_figure.cpp plot_layout.cpp)
target_link_libraries(lockstep_figures_plots PUBLIC lockstep_drawing)

add_library(lockstep_figures_rings STATIC kit/ring_face.cpp)
target_link_libraries(lockstep_figures_rings PUBLIC lockstep_figures_catalog)

# Questions that are answered in the diagram.
add_library(lockstep_figures_sheets STATIC sheet.cpp sheet_grid.cpp sheet_lanes.cpp sheet_node.cpp
  sheet_parts.cpp sheet_ring.cpp)
target_link_libraries(lockstep_figures_sheets PUBLIC lockstep_figures_overlays lockstep_sheets
  PRIVATE lockstep_figures_rings)

add_library(lockstep_figures_tables STATIC kit/axis.cpp kit/card.cpp kit/count.cpp kit/quorums.cpp
  kit/table.cpp kit/table_cells.cpp kit/table_log.cpp kit/table_log_editor.cpp
  kit/table_edits.cpp kit/table_metrics.cpp kit/value_table.cpp kit/quorum_rows.cpp)
target_sources(lockstep_figures_tables PRIVATE kit/chart_panel.cpp kit/state_machine.cpp kit/still_panel.cpp)
target_sources(lockstep_figures_tables PRIVATE kit/server_graph.cpp
  kit/server_graph_editor.cpp kit/server_graph_captions.cpp kit/server_graph_chips.cpp
  kit/server_graph_still.cpp kit/tier_graph.cpp
  kit/tier_graph_editor.cpp kit/tier_graph_layout.cpp kit/tier_graph_nodes.cpp kit/tier_graph_still.cpp
  kit/tier_graph_traffic.cpp)
target_sources(lockstep_figures_tables PRIVATE kit/token_flow.cpp kit/token_look.cpp
  kit/token_occupancy.cpp kit/slider.cpp)
target_sources(lockstep_figures_tables PRIVATE kit/station_graph.cpp kit/station_layout.cpp
    kit/station_tokens.cpp)
target_link_libraries(lockstep_figures_tables PUBLIC lockstep_figures_catalog)

add_library(lockstep_figures_cards STATIC kit/given_editor.cpp
  kit/ring_arrows.cpp kit/ring_edits.cpp kit/ring_graph.cpp kit/ring_scale.cpp kit/verdict_list.cpp)
target_link_libraries(lockstep_figures_cards PUBLIC lockstep_figures_tables
  PRIVATE lockstep_figures_rings)

# A topic without a folder here has the plain picture.
lockstep_folders_with(plainTopics "${PROJECT_SOURCE_DIR}/core/topics" topic.cpp)
list(REMOVE_ITEM plainTopics ${LOCKSTEP_FIGURE_TOPICS})
list(JOIN plainTopics " " plainTopics)
target_compile_definitions(lockstep_figures_catalog
  PRIVATE "LOCKSTEP_PLAIN_TOPICS=\"${plainTopics}\"")
# These two speak of the kernel's times and verbs, the others of drawing's.
set_source_files_properties(chart.cpp view.cpp PROPERTIES
  SKIP_UNITY_BUILD_INCLUSION ON)

foreach(topic IN LISTS LOCKSTEP_FIGURE_TOPICS)
  add_subdirectory(${topic})
endforeach()

lockstep_write_calls("${CMAKE_CURRENT_BINARY_DIR}/all_figures.cpp"
  CLASS FigureCatalog HEADER figures/catalog.h NAMESPACE lockstep::figures
  FUNCTION allFigures TOPICS ${LOCKSTEP_FIGURE_TOPICS})
list(TRANSFORM LOCKSTEP_FIGURE_TOPICS PREPEND lockstep_figures_
     OUTPUT_VARIABLE figureLibraries)
add_library(lockstep_figures STATIC "${CMAKE_CURRENT_BINARY_DIR}/all_figures.cpp"
  edits.cpp picture.cpp restated_facts.cpp view.cpp space_time.cpp space_time_styles.cpp
  spotlight.cpp)
target_link_libraries(lockstep_figures PUBLIC lockstep_figures_catalog lockstep_figures_sheets
  lockstep_figures_plots PRIVATE ${figureLibraries})
