// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/token_spacing.h"

#include <algorithm>
#include <cmath>

namespace lockstep::figures {
namespace {

bool isDisc(const TokenBody& body) { return body.size.width == body.size.height; }

Point pushedOut(const TokenBody& token, Point side, const TokenBody& other) {
    constexpr double sidestep = 1.5;
    const Size reach{(token.size.width + other.size.width) / 2,
                     (token.size.height + other.size.height) / 2};
    // In these units, the two touch at a length of 1.
    const auto lengthOf = [&](Point offset) {
        return isDisc(token) && isDisc(other) ? std::hypot(offset.x, offset.y)
                                              : std::max(std::abs(offset.x), std::abs(offset.y));
    };
    Point offset{(token.center.x - other.center.x) / reach.width,
                 (token.center.y - other.center.y) / reach.height};
    if (std::abs(offset.x) >= 1 || std::abs(offset.y) >= 1 || lengthOf(offset) >= 1)
        return token.center;
    offset = offset + side * (sidestep * (1 - lengthOf(offset)));
    const double length = lengthOf(offset);
    if (length == 0) return token.center;
    return other.center + Point{offset.x * reach.width, offset.y * reach.height} * (1 / length);
}

}  // namespace

Point stepAround(TokenBody token, Point heading, const std::vector<TokenBody>& others) {
    constexpr int maxRounds = 4;        // getting clear of one token may push it onto another
    constexpr double maxDetour = 1.25;  // in heights; in a crowd, it stays near its own way
    const Point side{-heading.y, heading.x};
    const Point own = token.center;
    for (int round = 0; round < maxRounds; ++round) {
        const Point before = token.center;
        for (const TokenBody& other : others)
            if (other.size.height > 0) token.center = pushedOut(token, side, other);
        if (token.center == before) break;
    }
    const double detour = distance(own, token.center);
    const double limit = maxDetour * token.size.height;
    return detour <= limit ? token.center : between(own, token.center, limit / detour);
}

}  // namespace lockstep::figures
