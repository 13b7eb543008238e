// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>

namespace lockstep::script {

// Checks a generated script against the reader's limits, without playing it.
// Returns why it could not be opened again, such as "is larger than the 16 MB
// limit", or an empty string.
std::string exceededLimit(std::string_view text);

}  // namespace lockstep::script
