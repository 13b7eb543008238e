# SPDX-License-Identifier: GPL-3.0-or-later
lockstep_test(test_publish
  QT
  export_choices_test.cpp scenario_export_test.cpp
  others_test.cpp same_picture_test.cpp
  save_test.cpp
  summary_pdf_test.cpp
  LIBS lockstep_publish lockstep_script lockstep_catalog lockstep_qt)
lockstep_test(test_suspend_data suspend_data_test.cpp LIBS lockstep_suspend_data lockstep_grading)
