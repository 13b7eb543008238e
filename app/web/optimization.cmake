# SPDX-License-Identifier: GPL-3.0-or-later
# Chooses between speed and size for each library of the WebAssembly modules.

# Every step spends most of its time in these. Everything else is optimized for size.
foreach(library base drawing figures_catalog figures_overlays palette svg)
  target_compile_options(lockstep_${library} PRIVATE -O2)
endforeach()
# These do little work per step, so they trade more speed for size.
lockstep_folders_with(topicFigures "${PROJECT_SOURCE_DIR}/app/figures" CMakeLists.txt)
list(TRANSFORM topicFigures PREPEND figures_)
lockstep_folders_with(exercises "${PROJECT_SOURCE_DIR}/core/exercises" CMakeLists.txt)
list(TRANSFORM exercises PREPEND exercises_)
foreach(library figures_cards figures_rings figures_sheets grading io lesson
    practice script session sheets slides suspend_data table web web_codec web_teaching
    ${topicFigures} ${exercises})
  target_compile_options(lockstep_${library} PRIVATE -Oz)
endforeach()
# So do the simulations, apart from the main ones, which are also searched and compared.
lockstep_folders_with(topics "${PROJECT_SOURCE_DIR}/core/topics" CMakeLists.txt)
list(REMOVE_ITEM topics balance breaker paxos raft ring)
foreach(topic ${topics})
  target_compile_options(lockstep_${topic} PRIVATE -Oz)
endforeach()
# So does the card graph, although it is part of the catalog.
foreach(source card_graph card_layout channel_traffic node_card)
  set_source_files_properties("${PROJECT_SOURCE_DIR}/app/figures/kit/${source}.cpp"
    TARGET_DIRECTORY lockstep_figures_catalog
    PROPERTIES COMPILE_OPTIONS -Oz SKIP_PRECOMPILE_HEADERS ON)
endforeach()
