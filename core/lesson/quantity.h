// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>

namespace lockstep::lesson {

// A number, a percentage as a fraction, or a duration in milliseconds.
std::optional<double> quantityOf(std::string value);

}  // namespace lockstep::lesson
