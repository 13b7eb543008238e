# SPDX-License-Identifier: GPL-3.0-or-later
# Moments to figures, a folder a topic: no Qt.
if(NOT TARGET lockstep_kernel)
  return()
endif()
lockstep_folders_with(LOCKSTEP_FIGURE_TOPICS "${CMAKE_CURRENT_SOURCE_DIR}" CMakeLists.txt)

add_library(lockstep_figures_catalog STATIC caption.cpp catalog.cpp chart.cpp legend.cpp
  emphasis.cpp graph.cpp header_edits.cpp panel_layout.cpp
  marks.cpp names.cpp packets.cpp plain.cpp widgets.cpp
  sequence.cpp sequence_layout.cpp sequence_marks.cpp sequence_reader.cpp
  sequence_cut.cpp
  sequence_header.cpp sequence_panel.cpp sequence_story.cpp state_graph.cpp)
target_sources(lockstep_figures_catalog PRIVATE graph_arrows.cpp graph_layout.cpp
  graph_traffic.cpp node_graph.cpp sequence_answers.cpp)
target_link_libraries(lockstep_figures_catalog PUBLIC lockstep_drawing lockstep_kernel
  PRIVATE lockstep_table)

# What the controllers draw on top of a figure.
add_library(lockstep_figures_overlays STATIC drag_marks.cpp free_spot.cpp problem_card.cpp)
target_link_libraries(lockstep_figures_overlays PUBLIC lockstep_figures_catalog)

# Questions that are answered in the diagram.
add_library(lockstep_figures_sheets STATIC sheet.cpp sheet_grid.cpp sheet_lanes.cpp sheet_node.cpp
  sheet_parts.cpp sheet_ring.cpp)
target_link_libraries(lockstep_figures_sheets PUBLIC lockstep_figures_overlays lockstep_sheets)

add_library(lockstep_figures_tables STATIC axis.cpp card.cpp count.cpp frame_table.cpp
  quorums.cpp table.cpp tokens.cpp)
target_sources(lockstep_figures_tables PRIVATE chart_panel.cpp state_machine.cpp still_panel.cpp)
target_link_libraries(lockstep_figures_tables PUBLIC lockstep_figures_catalog)

add_library(lockstep_figures_cards STATIC card_graph.cpp channel_traffic.cpp given_editor.cpp
  queue_table.cpp ring_edits.cpp ring_graph.cpp ring_scale.cpp state_table.cpp verdict_list.cpp)
target_link_libraries(lockstep_figures_cards PUBLIC lockstep_figures_catalog)

# A topic without a folder here has the plain picture.
lockstep_folders_with(plainTopics "${PROJECT_SOURCE_DIR}/core/topics" topic.cpp)
list(REMOVE_ITEM plainTopics ${LOCKSTEP_FIGURE_TOPICS})
list(JOIN plainTopics " " plainTopics)
set_source_files_properties(catalog.cpp PROPERTIES
  COMPILE_DEFINITIONS "LOCKSTEP_PLAIN_TOPICS=\"${plainTopics}\"")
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
  picture.cpp view.cpp space_time.cpp space_time_styles.cpp)
target_link_libraries(lockstep_figures PUBLIC lockstep_figures_catalog lockstep_figures_sheets
  PRIVATE ${figureLibraries})
