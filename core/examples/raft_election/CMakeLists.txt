# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(raft_election CXX)

if(NOT TARGET Lockstep::core)
  find_package(Lockstep 0.6 REQUIRED)
endif()

add_executable(raft_election main.cpp)
target_link_libraries(raft_election PRIVATE Lockstep::core)
