# SPDX-License-Identifier: GPL-3.0-or-later
if(NOT LOCKSTEP_CORE_ONLY)
  lockstep_test(test_resources resources_test.cpp QT LIBS lockstep_resources lockstep_bundled_fonts)
endif()
