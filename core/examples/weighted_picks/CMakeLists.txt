# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(weighted_picks CXX)

if(NOT TARGET Lockstep::core)
  find_package(Lockstep 0.6 REQUIRED)
endif()

add_executable(weighted_picks main.cpp)
target_link_libraries(weighted_picks PRIVATE Lockstep::core)
