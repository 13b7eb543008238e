// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string_view>

namespace lockstep {

// The number that the whole text spells, such as "-1.5e3", in any locale.
std::optional<double> parseDouble(std::string_view text);

}  // namespace lockstep
