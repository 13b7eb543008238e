# SPDX-License-Identifier: GPL-3.0-or-later
# Text tables as people and spreadsheets save them. Not a topic of its own.

add_library(lockstep_table STATIC
  csv.cpp
  encoding.cpp
  form.cpp
  number.cpp
  records.cpp)
target_link_libraries(lockstep_table
  PUBLIC lockstep_base
  PRIVATE lockstep_kernel)
