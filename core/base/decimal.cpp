// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/decimal.h"

#include <charconv>

// Emscripten's standard library has no std::from_chars for double.
#ifdef __EMSCRIPTEN__
#include <fast_float/fast_float.h>
#endif

namespace lockstep {

std::optional<double> parseDouble(std::string_view text) {
#ifdef __EMSCRIPTEN__
    using fast_float::from_chars;
#else
    using std::from_chars;
#endif
    double number = 0;
    const char* end = text.data() + text.size();
    const auto [stop, error] = from_chars(text.data(), end, number);
    if (error != std::errc() || stop != end) return std::nullopt;
    return number;
}

}  // namespace lockstep
