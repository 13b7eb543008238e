# SPDX-License-Identifier: GPL-3.0-or-later
# The starter nodes and their solutions, run by the real program.
if(LOCKSTEP_CORE_ONLY)
  return()
endif()
lockstep_test(test_starters starters_test.cpp ../cli/process.cpp LIBS lockstep_options)
add_dependencies(test_starters lockstep)
target_compile_definitions(test_starters PRIVATE
  LOCKSTEP_HAS_SUPERVISOR=$<TARGET_EXISTS:lockstep-supervisor>)
