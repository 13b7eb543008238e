# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB cases CONFIGURE_DEPENDS *_test.cpp)
lockstep_test(test_builder ${cases} LIBS lockstep_builder lockstep_catalog)
