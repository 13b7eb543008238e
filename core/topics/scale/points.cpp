// SPDX-License-Identifier: GPL-3.0-or-later
#include "scale/points.h"

#include <algorithm>
#include <cmath>

#include "base/decimal.h"
#include "base/message.h"
#include "base/text.h"

namespace lockstep::scale {
namespace {

// More than this has no millionths in 64 bits.
constexpr double mostKept = 9e12;

std::optional<std::int64_t> millionths(std::string_view text) {
    const auto number = parseDouble(text);
    if (!number || !(*number >= 0) || *number > mostKept) return std::nullopt;
    return static_cast<std::int64_t>(std::floor(*number * 1e6 + 0.5));
}

}  // namespace

std::optional<std::vector<Point>> readPoints(std::string_view text,
                                             std::string& why) {
    std::vector<Point> points;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(' '), text.size());
        const std::string_view word = text.substr(0, end);
        text.remove_prefix(std::min(end + 1, text.size()));
        if (word.empty()) continue;
        const std::size_t colon = std::min(word.find(':'), word.size());
        const auto load = millionths(word.substr(0, colon));
        const auto throughput =
            millionths(word.substr(std::min(colon + 1, word.size())));
        if (!load || *load == 0 || !throughput) {
            why = text::message(
                "'{text}' is not a valid measurement; write load:throughput, "
                "such as 8:6531.08",
                {{"text", word}});
            return std::nullopt;
        }
        points.push_back({*load, *throughput});
    }
    if (!points.empty()) return points;
    why = "points needs load:throughput pairs, such as 1:955 2:1878";
    return std::nullopt;
}

std::string textOf(const std::vector<Point>& points) {
    std::vector<std::string> pairs;
    pairs.reserve(points.size());
    for (const Point& point : points) {
        pairs.push_back(text::fixedPoint(point.load, 1'000'000) + ':' +
                        text::fixedPoint(point.throughput, 1'000'000));
    }
    return text::join(pairs, " ");
}

}  // namespace lockstep::scale
