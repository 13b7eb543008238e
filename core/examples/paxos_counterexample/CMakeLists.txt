# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(paxos_counterexample CXX)

if(NOT TARGET Lockstep::core)
  find_package(Lockstep 0.6 REQUIRED)
endif()

add_executable(paxos_counterexample main.cpp)
target_link_libraries(paxos_counterexample PRIVATE Lockstep::core)
