// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scale/world.h"

// Throughputs that somebody measured elsewhere.
namespace lockstep::scale {

// "1:955.16 2:1878.91": loads with their throughputs. Nothing, and why, if it
// is of another form.
std::optional<std::vector<Point>> readPoints(std::string_view text,
                                             std::string& why);
std::string textOf(const std::vector<Point>& points);

}  // namespace lockstep::scale
