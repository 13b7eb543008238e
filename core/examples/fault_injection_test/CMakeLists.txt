# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(fault_injection_test CXX)

if(NOT TARGET Lockstep::core)
  find_package(Lockstep 0.6 REQUIRED)
endif()
find_package(GTest REQUIRED)

add_executable(fault_injection_test main.cpp)
target_link_libraries(fault_injection_test PRIVATE Lockstep::core GTest::gtest_main)

enable_testing()
add_test(NAME fault_injection_test COMMAND fault_injection_test)
