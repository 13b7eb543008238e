# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(guarded_calls CXX)

if(NOT TARGET Lockstep::core)
  find_package(Lockstep 0.6 REQUIRED)
endif()

add_executable(guarded_calls main.cpp)
target_link_libraries(guarded_calls PRIVATE Lockstep::core)
