// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "catalog/importer.h"

// Logs as ShiViz and GoVector have them: each event is a text and, before or
// after it, its process with a vector clock, `alice {"alice":3, "bob":1}`. Both
// stand on one line or on two. A line `=== NAME ===` begins another execution.
namespace lockstep::clocks {

bool isShivizLog(std::string_view text);
std::string fromShiviz(std::string_view text, std::vector<Fault>& faults);

inline constexpr Importer shivizLogs{"a ShiViz log", isShivizLog, fromShiviz};

}  // namespace lockstep::clocks
