// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/message_spacing.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>

#include "drawing/motion.h"

namespace lockstep::figures {
namespace {

constexpr double searchPitch = 2;
constexpr double travelerGap = 1;
constexpr double lastStretch = 6;  // is left until a message arrives, so that it always moves

double lengthOfRoute(const Traveler& one) { return distance(one.route.from, one.route.to); }

Point pointOnRoute(const Traveler& one, double covered) {
    return one.route.from + unit(one.route.to - one.route.from) * covered;
}

// How far a message is ahead of another that starts at the same point.
double spaceBehind(const Traveler& ahead, const Traveler& behind) {
    const Point along = unit(ahead.route.to - ahead.route.from);
    const Rect other = grown(behind.body, travelerGap);
    double offset = 0;
    while (overlap(moved(ahead.body, along * offset), other))
        offset += searchPitch;
    return offset;
}

// The position that is nearest to `wanted` and passes the test, preferably behind it.
std::optional<double> freePosition(double wanted, double least, double most, const auto& isFree) {
    wanted = std::clamp(wanted, std::min(least, most), most);
    for (int i = 0; wanted - searchPitch * i > least - searchPitch; ++i)
        if (const double at = std::max(least, wanted - searchPitch * i); at <= most && isFree(at))
            return at;
    for (int i = 1; wanted + searchPitch * i <= most; ++i)
        if (isFree(wanted + searchPitch * i)) return wanted + searchPitch * i;
    return std::nullopt;
}

// A message's way from now until the next step.
struct Passage {
    Rect body;
    Point from;
    Point to;

    Rect at(double share) const { return moved(body, between(from, to, share)); }
    bool meets(const Passage& other) const {
        constexpr int samples = 12;
        if (!overlap(united(at(0), at(1)), united(other.at(0), other.at(1)))) return false;
        for (int i = 1; i <= samples; ++i)
            if (overlap(at(1.0 * i / samples), other.at(1.0 * i / samples))) return true;
        return false;
    }
};

// From `first` now to the end of the route, passing `next` at the time of the next step.
Flight retimed(const Traveler& one, double first, double next, drawing::Time now,
               drawing::Time until) {
    constexpr double standingStill = 0.5;
    Flight flight{pointOnRoute(one, first), one.route.to, until,
                  std::max(one.route.due, until + 1)};
    if (next - first < standingStill) return flight;
    const double share = (next - first) / (lengthOfRoute(one) - first);
    flight.sent = now;
    flight.due = now + std::llround(static_cast<double>(until - now) / share);
    return flight;
}

}  // namespace

void keepApart(std::vector<Traveler>& travelers, drawing::Time now, drawing::Time until) {
    std::vector<std::size_t> order(travelers.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
        return travelers[a].route.due < travelers[b].route.due;
    });
    // Each leaves room for those that follow it from the same point, as far as its route allows.
    std::vector<double> least(travelers.size());
    for (auto one = order.rbegin(); one != order.rend(); ++one) {
        for (auto behind = order.rbegin(); behind != one; ++behind) {
            if (travelers[*behind].route.from == travelers[*one].route.from)
                least[*one] = std::max(
                    least[*one], least[*behind] + spaceBehind(travelers[*one], travelers[*behind]));
        }
    }
    std::vector<Passage> taken;
    for (const std::size_t index : order) {
        Traveler& one = travelers[index];
        const auto coveredAt = [&](drawing::Time time) {
            return distance(one.route.from, placeAt(one.route, time));
        };
        const double last = std::max(0.0, lengthOfRoute(one) - lastStretch);
        const double wanted = std::min(last, std::max(least[index], coveredAt(now)));
        const Rect body = grown(one.body, travelerGap / 2);
        const auto isFreeAt = [&](double share) {
            return [&, share](double covered) {
                const Rect own = moved(body, pointOnRoute(one, covered));
                return std::none_of(taken.begin(), taken.end(), [&](const Passage& other) {
                    return overlap(own, other.at(share));
                });
            };
        };
        const auto first = freePosition(wanted, 0, last, isFreeAt(0));
        one.isCovered = !first;
        if (!first) continue;
        const auto passageTo = [&](double covered) {
            return Passage{body, pointOnRoute(one, *first), pointOnRoute(one, covered)};
        };
        const auto isClearTo = [&](double covered) {
            const Passage own = passageTo(covered);
            return std::none_of(taken.begin(), taken.end(),
                                [&](const Passage& other) { return own.meets(other); });
        };
        // Where routes cross, it gives way if it can.
        const double goal = until > now ? std::max(least[index], coveredAt(until)) : *first;
        auto clear = freePosition(goal, *first, lengthOfRoute(one), isClearTo);
        if (!clear) clear = freePosition(goal, *first, lengthOfRoute(one), isFreeAt(1));
        const double next = until > now ? clear.value_or(*first) : *first;
        taken.push_back(passageTo(next));
        if (*first != coveredAt(now) || next != coveredAt(until))
            one.route = retimed(one, *first, next, now, until);
    }
}

}  // namespace lockstep::figures
