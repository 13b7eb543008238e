// SPDX-License-Identifier: GPL-3.0-or-later
// A mark declares one fact that it reveals, but may answer a question about another as well.
#pragma once

#include <string_view>
#include <vector>

namespace lockstep::figures {

// The other facts whose marks say what this one is. Facts are named as in the topic's fact table.
std::vector<std::string_view> factsRestating(std::string_view topic, std::string_view fact);

}  // namespace lockstep::figures
