# SPDX-License-Identifier: GPL-3.0-or-later
# Text formatting that every other module may use.

add_library(lockstep_base STATIC
  decimal.cpp fixed_notation.cpp message.cpp text.cpp next_name.cpp)
target_link_libraries(lockstep_base PUBLIC lockstep_options)
lockstep_enable_exceptions(lockstep_base)
