# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(keys_moved CXX)

if(NOT TARGET Lockstep::core)
  find_package(Lockstep 0.6 REQUIRED)
endif()

add_executable(keys_moved main.cpp)
target_link_libraries(keys_moved PRIVATE Lockstep::core)
