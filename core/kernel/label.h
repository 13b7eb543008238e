// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>

namespace lockstep {

// The limit for the text of a script's `label` line.
inline constexpr std::size_t maxLabelBytes = 40;

}  // namespace lockstep
