// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

#include "clocks/shiviz_stamp.h"

// Works out which text in a ShiViz log belongs to which vector clock. In these
// functions, `pattern` is the log's regular expression, if it has one.
namespace lockstep::clocks {

enum class LineKind : std::uint8_t { ignored, title, text, stamp, delimiter };

struct LogLine {
    std::string_view text;
    LineKind kind = LineKind::ignored;
    std::unique_ptr<Stamp> stamp = nullptr;
};

// Where the text of an event is, relative to its clock.
enum class TextLayout : std::uint8_t { above, below, beside };

TextLayout detectLayout(const std::vector<LogLine>& lines,
                        std::string_view pattern);

// The text on the same line as the clock. A bare timestamp is not a text.
std::string_view inlineText(const Stamp& stamp, std::string_view pattern);

// Marks the title as ignored in a log with the text above each clock, where it
// would otherwise become part of the first event.
void skipTitle(std::vector<LogLine>& lines);

bool isIndented(std::string_view line);

}  // namespace lockstep::clocks
