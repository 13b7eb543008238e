// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>

namespace lockstep::text {

// "data:TYPE;base64,…"
std::string dataUrl(std::string_view mediaType, std::string_view bytes);

// Skips whatever is not a digit, such as line breaks and padding.
std::string decodeBase64(std::string_view text);

}  // namespace lockstep::text
