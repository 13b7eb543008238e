# SPDX-License-Identifier: GPL-3.0-or-later
# Inks to colors, which need no Qt; then fonts, the figure painter and the widget style.
add_library(lockstep_palette STATIC font_files.cpp hatching.cpp palette.cpp)
target_link_libraries(lockstep_palette PUBLIC lockstep_drawing)
if(LOCKSTEP_CORE_ONLY)
  return()
endif()

find_package(ZLIB REQUIRED)
lockstep_optimise(2)
add_library(lockstep_theme STATIC
    bitmaps.cpp
    color_glyphs.cpp
    fast_circle.cpp fast_stroke.cpp shape_cache.cpp
    figure_painter.cpp
    fonts.cpp
    glyph_cache.cpp
    librsvg.cpp
    style_sheet.cpp
    theme.cpp)
target_link_libraries(lockstep_theme PUBLIC lockstep_palette lockstep_qt
                                     PRIVATE lockstep_resources ZLIB::ZLIB)
