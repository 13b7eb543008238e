# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_base fixed_notation_test.cpp message_test.cpp stable_sort_test.cpp text_test.cpp LIBS lockstep_base)
