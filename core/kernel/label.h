// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace lockstep {

class Setup;

// The limit for the text of a script's `label` line.
inline constexpr std::size_t maxLabelBytes = 40;

// Applies the scenario's labels to a name, to a list of names such as
// "S1 and S2", or to a compound value such as "2.P1=x". Text with any other
// word may be the user's own, so there it labels only the node in "S1 = 4 ms".
std::string labelNames(std::string_view value, const Setup& setup);

// The same for the value of a fact or of a message's field, where the names of
// nodes are labeled among other words too.
std::string labelDetail(std::string_view value, const Setup& setup);

}  // namespace lockstep
