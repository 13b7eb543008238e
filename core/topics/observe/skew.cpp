// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/skew.h"

#include <algorithm>

#include "base/stable_sort.h"

namespace lockstep::observe {
namespace {

// Without host names, assume one clock per service.
bool shareClock(const Recorded& a, const Recorded& b) {
    const bool hostsKnown =
        a.details.host != Symbol::none && b.details.host != Symbol::none;
    return hostsKnown ? a.details.host == b.details.host
                      : a.service == b.service;
}

// [adjust-skew]
// Jaeger's rule: a child that does not fit inside its parent is centered in it,
// as if the request and the response took equally long. A child that may really
// outlive its parent is only kept from starting first.
Duration estimateShift(const Recorded& child, const Recorded& parent) {
    const Duration slack =
        (parent.ended - parent.began) - (child.ended - child.began);
    const bool startsInside =
        child.began >= parent.began && child.began <= parent.ended;
    const bool mayHaveTimedOut = parent.failed && startsInside;
    const bool endUnknown =
        child.details.incomplete || parent.details.incomplete;
    const bool mayOutlive =
        slack < Duration{} || !child.awaited || mayHaveTimedOut || endUnknown;
    if (mayOutlive) return std::max(parent.began - child.began, Duration{});
    if (startsInside && child.ended <= parent.ended) return {};
    return parent.began + slack / 2 - child.began;
}
// [adjust-skew]

}  // namespace

std::vector<std::uint32_t> parentsFirst(const std::vector<Recorded>& spans) {
    std::vector<bool> seen(spans.size() + 1);
    std::vector<std::uint32_t> order;
    for (std::uint32_t first = 1; first <= spans.size(); ++first) {
        const auto known = std::ssize(order);
        for (auto at = first; at != 0 && !seen[at]; at = spans[at - 1].parent) {
            seen[at] = true;
            order.push_back(at - 1);
        }
        std::reverse(order.begin() + known, order.end());
    }
    return order;
}

std::vector<std::uint32_t> adjustForSkew(std::vector<Recorded>& spans) {
    std::vector<std::uint32_t> order = parentsFirst(spans);
    std::vector<Duration> shifts(spans.size());
    for (const std::uint32_t i : order) {
        Recorded& span = spans[i];
        if (span.parent == 0) continue;
        const Recorded& parent = spans[span.parent - 1];
        // A child on the parent's clock has the parent's error. Even so it may
        // not start first, because playback needs the parent to exist.
        shifts[i] =
            shareClock(span, parent)
                ? std::max(shifts[span.parent - 1], parent.began - span.began)
                : estimateShift(span, parent);
        span.began += shifts[i];
        span.ended += shifts[i];
        span.details.adjustment += shifts[i];
    }
    stableSort(order,
               [&](auto a, auto b) { return spans[a].began < spans[b].began; });
    return order;
}

bool hasClockOffset(const World& world) {
    return std::any_of(
        world.services.begin(), world.services.end(),
        [](const Service& service) { return service.offset != Duration{}; });
}

Time reportedTime(const World& world, const Span& span, Time time) {
    return time - span.details.adjustment + world.at(span.service).offset;
}

AdjustedTrace::AdjustedTrace(const World& world, RequestNumber request) {
    if (request == 0 || request > world.requests.size()) return;
    const SpanNumber first = world.request(request).firstSpan;
    for (SpanNumber at = first; at != 0; at = world.span(at).next)
        numbers_.push_back(at);
    ranks_.resize(numbers_.size());
    // Simulated clocks without an offset agree, and recorded spans were
    // adjusted when they were scheduled.
    if (!hasClockOffset(world)) {
        for (const SpanNumber number : numbers_) {
            const Span& span = world.span(number);
            ranks_[spans_.size()] = spans_.size();
            spans_.push_back({number, span.began,
                              span.open ? world.cluster.now : span.ended,
                              span.details.adjustment});
        }
        return;
    }
    std::vector<Recorded> reported = reportedSpans(world);
    for (const std::uint32_t i : adjustForSkew(reported)) {
        ranks_[i] = spans_.size();
        spans_.push_back({numbers_[i], reported[i].began, reported[i].ended,
                          reported[i].details.adjustment});
    }
}

std::vector<Recorded> AdjustedTrace::reportedSpans(const World& world) const {
    std::vector<Recorded> spans;
    for (const SpanNumber number : numbers_) {
        const Span& span = world.span(number);
        Recorded& reported = spans.emplace_back();
        if (contains(span.parent)) {
            reported.parent =
                static_cast<std::uint32_t>(indexOf(span.parent) + 1);
        }
        reported.service = span.service;
        reported.began = reportedTime(world, span, span.began);
        reported.ended = reportedTime(
            world, span, span.open ? world.cluster.now : span.ended);
        reported.failed = span.failed;
        reported.awaited = span.awaited;
        reported.details.host = span.details.host;
        reported.details.incomplete = span.open || span.details.incomplete;
    }
    return spans;
}

bool AdjustedTrace::contains(SpanNumber number) const {
    return std::binary_search(numbers_.begin(), numbers_.end(), number);
}

std::size_t AdjustedTrace::indexOf(SpanNumber number) const {
    return static_cast<std::size_t>(
        std::lower_bound(numbers_.begin(), numbers_.end(), number) -
        numbers_.begin());
}

}  // namespace lockstep::observe
