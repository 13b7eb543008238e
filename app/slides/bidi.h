// SPDX-License-Identifier: GPL-3.0-or-later
// Orders text with the Unicode bidirectional algorithm, from FriBidi.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slides/rich_text.h"

namespace lockstep::slides {

// Splits a paragraph's runs where their direction changes, and moves each to its place on a line
// of this width. The runs stay in reading order. A listing always starts at the left.
void applyDirections(std::vector<TextLine>& paragraph, double width, bool isListing);

// A line's characters in reading order, given their order from left to right, as in a PDF.
std::string inReadingOrder(std::string_view line);

}  // namespace lockstep::slides
