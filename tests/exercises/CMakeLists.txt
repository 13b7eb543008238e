# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB sources CONFIGURE_DEPENDS *_test.cpp)
lockstep_test(test_exercises ${sources} LIBS lockstep_practice lockstep_lab)
