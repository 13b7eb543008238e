# SPDX-License-Identifier: GPL-3.0-or-later
# The figure builder and the gallery.
add_library(lockstep_window_builder STATIC
    builder_page.cpp figure_export.cpp figure_files.cpp figure_preview.cpp figure_screens.cpp
    frames_panel.cpp gallery_page.cpp key_press.cpp)
target_link_libraries(lockstep_window_builder PUBLIC lockstep_window lockstep_builder)
