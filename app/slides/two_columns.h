// SPDX-License-Identifier: GPL-3.0-or-later
// The `columns` layout of a slide.
#pragma once

#include "slides/text_column.h"

namespace lockstep::slides {

inline constexpr double columnGap = 48;

// A rule separates the two columns, and a second one starts the text below them. With three rules,
// the text before the first stands above the columns. Items are revealed in the order of the text.
std::vector<drawing::Figure> layOutColumns(TextColumn& column, const std::vector<Block>& blocks,
                                           const drawing::Rect& area, const ColumnStyle& style);

}  // namespace lockstep::slides
