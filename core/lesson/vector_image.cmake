# SPDX-License-Identifier: GPL-3.0-or-later
target_sources(lockstep_lesson PRIVATE
  reuse_graph.cpp reuse_graph.h
  vector_image.cpp vector_image.h
  vector_size.cpp vector_size.h)

find_path(LOCKSTEP_EXPAT_INCLUDE expat.h REQUIRED)
find_library(LOCKSTEP_EXPAT expat REQUIRED)
target_include_directories(lockstep_lesson SYSTEM
  PRIVATE "${LOCKSTEP_EXPAT_INCLUDE}")
target_link_libraries(lockstep_lesson PRIVATE "${LOCKSTEP_EXPAT}")
