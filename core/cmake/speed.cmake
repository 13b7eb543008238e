# SPDX-License-Identifier: GPL-3.0-or-later
# What keeps a build short.

# Headers are most of the work of compiling: read them once for several files. A
# debug build and clang-tidy keep to one file at a time.
set(LOCKSTEP_JUMBO ON)
if(LOCKSTEP_TIDY OR CMAKE_BUILD_TYPE STREQUAL "Debug")
  set(LOCKSTEP_JUMBO OFF)
endif()
set(CMAKE_UNITY_BUILD ${LOCKSTEP_JUMBO})
set(CMAKE_UNITY_BUILD_BATCH_SIZE 24)

# How hard a release is optimised in this folder and below it. Level 1 compiles
# in two thirds of the time of level 2, and is enough where Qt does the work.
function(lockstep_optimise level)
  add_compile_options("$<$<CONFIG:Release>:-O${level}>")
endfunction()

# GCC spends a tenth of its time collecting garbage, to save 150 MB.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND LOCKSTEP_JUMBO)
  add_compile_options(--param=ggc-min-heapsize=786432)
endif()
