# SPDX-License-Identifier: GPL-3.0-or-later
# Text formatting and the precondition check, which every other module may use.

add_library(lockstep_base STATIC
  base64.cpp decimal.cpp fixed_notation.cpp message.cpp text.cpp next_name.cpp
  precondition.cpp stable_sort.cpp)
target_link_libraries(lockstep_base PUBLIC lockstep_options)
if(LOCKSTEP_SANITIZE)
  target_compile_definitions(lockstep_base PRIVATE LOCKSTEP_SANITIZED)
endif()
lockstep_enable_exceptions(lockstep_base)
