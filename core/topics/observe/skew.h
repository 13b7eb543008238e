// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <vector>

#include "observe/world.h"

// Each span is timestamped by the clock of the service that recorded it. This
// module estimates the clock skew from the parent links and corrects it.
namespace lockstep::observe {

// The indexes of the spans, ordered so that a parent precedes its children.
// Requires that the parent links have no cycle.
std::vector<std::uint32_t> parentsFirst(const std::vector<Recorded>& spans);

// Shifts each span whose times contradict its parent's, and adds the shift to
// its `details.adjustment`. Returns the indexes in order of start time, parents
// first among equals. Requires that the parent links have no cycle.
std::vector<std::uint32_t> adjustForSkew(std::vector<Recorded>& spans);

// Whether the offset setting has put any service's clock ahead or behind.
bool hasClockOffset(const World& world);

// The time that the span's own service reported for a moment of the run.
Time reportedTime(const World& world, const Span& span, Time time);

struct AdjustedSpan {
    SpanNumber number = 0;
    Time began{};
    Time ended{};           // the current time while the span is open
    Duration adjustment{};  // added to the reported timestamps
};

// The spans of one request as a trace viewer shows them: with the timestamps
// that their services reported, adjusted for clock skew.
class AdjustedTrace {
public:
    // Empty if there is no such request or it was not sampled.
    AdjustedTrace(const World& world, RequestNumber request);

    // In order of start time, including spans that lost the trace context.
    const std::vector<AdjustedSpan>& spans() const { return spans_; }
    // The span's position in spans(). Requires that it belongs to the request.
    std::size_t rankOf(SpanNumber number) const {
        return ranks_[indexOf(number)];
    }
    const AdjustedSpan& operator[](SpanNumber number) const {
        return spans_[rankOf(number)];
    }
    bool contains(SpanNumber number) const;

private:
    std::size_t indexOf(SpanNumber number) const;
    std::vector<Recorded> reportedSpans(const World& world) const;

    std::vector<SpanNumber> numbers_;  // ascending
    std::vector<std::size_t> ranks_;   // parallel to numbers_
    std::vector<AdjustedSpan> spans_;
};

}  // namespace lockstep::observe
