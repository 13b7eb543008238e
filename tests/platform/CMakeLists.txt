# SPDX-License-Identifier: GPL-3.0-or-later
# The same cases run against each implementation of the platform module.

function(lockstep_platform_test name prefix system desktop)
  # lockstep_io itself would bring in the implementation that the program uses.
  set(sources atomic_write_test.cpp platform_test.cpp $<TARGET_OBJECTS:lockstep_io>)
  set(libraries lockstep_base lockstep_table ${system})
  if(NOT LOCKSTEP_CORE_ONLY)
    list(APPEND sources desktop_test.cpp)
    list(APPEND libraries ${desktop} lockstep_qt)
  endif()
  lockstep_test(${name} ${sources} PREFIX ${prefix} LIBS ${libraries})
endfunction()

lockstep_platform_test(test_platform_portable portable.
  lockstep_platform_portable lockstep_desktop_portable)
if(NOT LOCKSTEP_PORTABLE)
  lockstep_platform_test(test_platform posix. lockstep_platform lockstep_desktop)
  target_sources(test_platform PRIVATE posix_test.cpp)
  if(TARGET Qt6::DBus)
    target_sources(test_platform PRIVATE desktop_dbus_test.cpp)
  endif()
endif()
