# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_exporting
  QT
  exporting_test.cpp
  pdf_test.cpp
  pptx_test.cpp
  samples.cpp
  series_test.cpp
  LIBS lockstep_exporting lockstep_qt ${LOCKSTEP_ZIP})
target_compile_definitions(test_exporting PRIVATE LOCKSTEP_HAS_MP4=$<TARGET_EXISTS:lockstep_film>)
