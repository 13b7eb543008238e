// SPDX-License-Identifier: GPL-3.0-or-later
// The script syntax of overrides: `latency S1-S2 15 ms`.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "kernel/dial.h"

namespace lockstep {

// The value that removes an override.
inline constexpr std::string_view defaultWord = "default";

// The "S1-S2" of "S1-S2 15 ms". Empty for a value of any other form.
std::string_view overrideTarget(std::string_view value);

// Requires a value that has an overrideTarget().
std::optional<DialValue> parseOverride(const DialInfo& dial,
                                       std::string_view value, std::string& why,
                                       const Setup& setup);

std::string toText(const DialTarget& target, const Setup& setup);

}  // namespace lockstep
