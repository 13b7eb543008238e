// SPDX-License-Identifier: GPL-3.0-or-later
// Numbers, plurals and lists as text. The results do not depend on the locale.
// For anything else, use fmt::format.
#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::text {

// Rounded to at most `places`, without trailing zeros and never "-0".
std::string decimal(double value, int places = 2);

// The exact quotient, where `unit` is a power of ten: 1500 / 1000 is "1.5".
std::string fixedPoint(std::int64_t value, std::int64_t unit);

// "12,345"
std::string grouped(std::uint64_t value);

// 0.125 is "12.5%".
std::string percent(double fraction, int places = 1);

// The form of a noun for this count. The default plural adds an s.
std::string noun(std::integral auto count, std::string_view singular,
                 std::string_view plural = {}) {
    if (count == 1) return std::string(singular);
    return plural.empty() ? std::string(singular) + 's' : std::string(plural);
}

// "1 vote", "3 votes"
std::string count(std::integral auto number, std::string_view singular,
                  std::string_view plural = {}) {
    return std::to_string(number) + ' ' + noun(number, singular, plural);
}

std::string join(const std::vector<std::string>& items,
                 std::string_view separator);

// "a, b and c"
std::string list(const std::vector<std::string>& items,
                 std::string_view conjunction = "and");

}  // namespace lockstep::text
