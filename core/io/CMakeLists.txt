# SPDX-License-Identifier: GPL-3.0-or-later
# Reads input files, and writes every file atomically. No Qt.

add_library(lockstep_io STATIC
  atomic_write.cpp read_file.cpp input_guard.cpp file_kind.cpp output_guard.cpp
  record_file.cpp document_format.cpp stored_document.cpp saved_files.cpp)
target_link_libraries(lockstep_io PUBLIC lockstep_platform
  PRIVATE lockstep_base lockstep_table)
