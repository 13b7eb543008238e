# SPDX-License-Identifier: GPL-3.0-or-later
# Comparisons and sweeps: running them, and their files.
set(folder "${PROJECT_SOURCE_DIR}/core/topics")
file(GLOB files CONFIGURE_DEPENDS RELATIVE "${folder}" "${folder}/*/measures.csv")
set(tables "")
foreach(file IN LISTS files)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${folder}/${file}")
  file(READ "${folder}/${file}" table)
  get_filename_component(topic "${file}" DIRECTORY)
  string(APPEND tables "{\"${topic}\", R\"csv(${table})csv\"},\n")
endforeach()
file(CONFIGURE OUTPUT measure_tables.inc CONTENT "@tables@" @ONLY)

add_library(lockstep_experiment STATIC
  analysis.cpp
  backlog.cpp
  built_in_measures.cpp
  checks.cpp
  conclusion.cpp
  conclusion_json.cpp
  experiment.cpp
  hashed_ring.cpp
  measure.cpp
  measured_run.cpp
  result_table.cpp
  statistics.cpp
  sweep.cpp)
target_include_directories(lockstep_experiment PRIVATE "${CMAKE_CURRENT_BINARY_DIR}")
target_link_libraries(lockstep_experiment
  PUBLIC lockstep_script PRIVATE lockstep_table)

if(LOCKSTEP_LIBRARY_ONLY)
  return()
endif()

set(folder "${PROJECT_SOURCE_DIR}/resources/comparisons")
file(GLOB_RECURSE files CONFIGURE_DEPENDS
     "${folder}/*.yaml" "${folder}/*.lockstep-compare")
lockstep_embed_files("${CMAKE_CURRENT_BINARY_DIR}/embedded_comparisons.cpp"
  FUNCTION embeddedComparisons ROOT "${folder}" FILES ${files})
add_library(lockstep_experiment_files STATIC
  "${CMAKE_CURRENT_BINARY_DIR}/embedded_comparisons.cpp"
  built_in.cpp
  experiment_file.cpp)
target_link_libraries(lockstep_experiment_files
  PUBLIC lockstep_experiment lockstep_lesson)
