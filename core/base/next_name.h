// SPDX-License-Identifier: GPL-3.0-or-later
// Continues a pattern of names.
#pragma once

#include <string>
#include <vector>

namespace lockstep::text {

// "b" after "a", and "web-09" after "web-08". Empty if there is no pattern.
std::string nameAfter(const std::string& name);

// An unused name: d after a, b, c, and S4 after S1, S2, S3.
std::string nextName(const std::vector<std::string>& names);

}  // namespace lockstep::text
