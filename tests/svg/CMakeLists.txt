# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_svg svg_test.cpp LIBS lockstep_svg)
