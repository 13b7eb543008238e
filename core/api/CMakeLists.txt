# SPDX-License-Identifier: GPL-3.0-or-later
# Implements core/include/lockstep on top of the other modules.

# A separate unit, so that a program that uses only an algorithm links few topics.
add_library(lockstep_api_algorithms STATIC backoff.cpp circuit_breaker.cpp
  hash_ring.cpp load_balancer.cpp result.cpp validation.cpp)
lockstep_level_options(optimized 2) # for the hash ring's benchmark
target_compile_options(lockstep_api_algorithms PRIVATE ${optimized})
target_include_directories(lockstep_api_algorithms
  PUBLIC "${PROJECT_SOURCE_DIR}/core/include")
target_compile_definitions(lockstep_api_algorithms PUBLIC LOCKSTEP_INTERNAL)
target_link_libraries(lockstep_api_algorithms PRIVATE
  lockstep_balance lockstep_breaker lockstep_retry lockstep_ring)

add_library(lockstep_api STATIC ignored_settings.cpp paxos.cpp raft.cpp
  search.cpp search_warnings.cpp simulation_commands.cpp simulation_files.cpp
  simulation_queries.cpp sweep.cpp topics.cpp)
target_link_libraries(lockstep_api PUBLIC lockstep_api_algorithms PRIVATE
  lockstep_catalog lockstep_experiment lockstep_explorer lockstep_io
  lockstep_maelstrom lockstep_paxos lockstep_raft)

# The linker may give a program our copy of Result's inline accessors.
lockstep_enable_exceptions(lockstep_api_algorithms)
lockstep_enable_exceptions(lockstep_api)
