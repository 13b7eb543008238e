# SPDX-License-Identifier: GPL-3.0-or-later
# Figures of several frames: their layout, files and gallery, and the builder's controller. No Qt.
add_library(lockstep_builder STATIC
    compose.cpp
    document_file.cpp
    gallery.cpp)
target_link_libraries(lockstep_builder PUBLIC lockstep_slides lockstep_palette)
