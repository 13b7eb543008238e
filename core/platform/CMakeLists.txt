# SPDX-License-Identifier: GPL-3.0-or-later
# The operating system. The fallback is always built so that it is tested.

add_library(lockstep_platform_portable STATIC portable.cpp)
target_link_libraries(lockstep_platform_portable PUBLIC lockstep_options)
if(LOCKSTEP_PORTABLE)
  add_library(lockstep_platform ALIAS lockstep_platform_portable)
else()
  add_library(lockstep_platform STATIC posix.cpp)
  target_link_libraries(lockstep_platform PUBLIC lockstep_options)
endif()
