# SPDX-License-Identifier: GPL-3.0-or-later
# Tables as people and spreadsheets save them, and rows in and out of a run.
find_package(SQLite3 REQUIRED)

lockstep_test(test_rows
  forms_test.cpp
  formula_test.cpp
  loading_test.cpp
  sqlite_test.cpp
  table_file.cpp
  LIBS lockstep_rows lockstep_script lockstep_catalog SQLite3::SQLite3)
