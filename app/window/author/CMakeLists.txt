# SPDX-License-Identifier: GPL-3.0-or-later
# The lesson editor, which opens around the sandbox.
add_library(lockstep_window_author STATIC
    author.cpp bars.cpp editor.cpp files.cpp image_files.cpp inserter.cpp inspector.cpp
    lesson_buttons.cpp pdf_dialog.cpp pdf_reader.cpp preview.cpp proposal_card.cpp
    sheet_fields.cpp slide_preview.cpp stop_list.cpp text_field.cpp pdf_text.cpp)
target_link_libraries(lockstep_window_author
    PUBLIC lockstep_authoring lockstep_window lockstep_qt
    PRIVATE lockstep_io)
