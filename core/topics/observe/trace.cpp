// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/trace.h"

#include <algorithm>
#include <map>

#include "base/stable_sort.h"
#include "observe/events.h"

namespace lockstep::observe {
namespace {

// Who asked, by an all-seeing eye.
SpanNumber askerOf(const World& world, const Visit& visit) {
    const Slot slot = visit.asker.slot;
    const bool isThere = slot < world.visits.size() &&
                         world.visits[slot].number == visit.asker.number;
    return isThere ? world.visits[slot].span : 0;
}

// Finds what a request waited for, from its end backwards.
class PathFinder {
public:
    PathFinder(const World& world, const AdjustedTrace& trace)
        : world_(world), trace_(trace) {
        for (const AdjustedSpan& adjusted : trace.spans()) {
            const Span& span = world.span(adjusted.number);
            if (span.awaited) children_[span.parent].push_back(&adjusted);
        }
        for (auto& [parent, children] : children_) {
            std::sort(children.begin(), children.end(),
                      [](const AdjustedSpan* a, const AdjustedSpan* b) {
                          return a->ended != b->ended ? a->ended > b->ended
                                                      : a > b;
                      });
        }
    }

    std::vector<Stretch> pathFrom(SpanNumber root) {
        waitedFor_.emplace_back(root, trace_[root].ended);
        while (!waitedFor_.empty()) {
            const auto [number, end] = waitedFor_.back();
            waitedFor_.pop_back();
            follow(number, end);
        }
        stableSort(path_, [](const Stretch& a, const Stretch& b) {
            return a.from < b.from;
        });
        return std::move(path_);
    }

private:
    using Children = std::vector<const AdjustedSpan*>;

    void follow(SpanNumber number, Time end);

    const Children& childrenOf(SpanNumber parent) const {
        static const Children none;
        const auto found = children_.find(parent);
        return found == children_.end() ? none : found->second;
    }
    void add(SpanNumber span, Time from, Time to) {
        if (from < to) path_.push_back({span, from, to});
    }

    const World& world_;
    const AdjustedTrace& trace_;
    std::map<SpanNumber, Children> children_;
    // Spans that are still to be followed, each with the end of the wait.
    std::vector<std::pair<SpanNumber, Time>> waitedFor_;
    std::vector<Stretch> path_;
};

// Recorded calls that followed each other may seem to overlap, because clocks
// differ: by up to a hundredth of their parent, and less than half of the call.
bool onlySeemsToOverlap(Duration overlap, Duration call, Duration parent) {
    return overlap > Duration{} && overlap <= parent / 100 &&
           overlap < call / 2;
}

// The network time before and after a span, which belongs to neither the span
// nor its parent. Zero if the caller's side of the call is unknown.
std::pair<Duration, Duration> networkDelays(const Span& span) {
    if (span.open || span.heard == Time{}) return {};
    return {span.began - span.asked, span.heard - span.ended};
}

// [critical-path]
// Walk backward from the end of the span. It waited for the child that finished
// last, and before that child started, for the last one to finish by then, and
// so on. The remaining time is the span's own work.
void PathFinder::follow(SpanNumber number, Time end) {
    const Time began = trace_[number].began;
    Time cursor = end;
    Time ownWorkEnd = end;
    for (const AdjustedSpan* child : childrenOf(number)) {
        Time ended = std::min(child->ended, end);
        if (onlySeemsToOverlap(ended - cursor, ended - child->began,
                               end - began))
            ended = cursor;
        if (ended > cursor || ended <= began || child->began >= end) continue;
        const auto [call, reply] = networkDelays(world_.span(child->number));
        add(number, ended + reply, ownWorkEnd);
        waitedFor_.emplace_back(child->number, ended);
        cursor = std::max(child->began, began);
        ownWorkEnd = cursor - call;
    }
    add(number, began, ownWorkEnd);
}
// [critical-path]

}  // namespace

bool isSampled(World& world) {
    const std::uint32_t share = world.sampling.atHead;
    return share == 1'000'000 || world.cluster.random.chance(share);
}

SpanNumber addSpan(World& world, Span span) {
    world.spans.pushBack(span);
    const auto number = static_cast<SpanNumber>(world.spans.size());
    Request request = world.request(span.request);
    if (request.lastSpan != 0) {
        Span last = world.span(request.lastSpan);
        last.next = number;
        world.spans.set(request.lastSpan - 1, last);
    }
    if (request.firstSpan == 0) request.firstSpan = number;
    request.lastSpan = number;
    world.requests.set(span.request - 1, request);
    return number;
}

// [begin-span]
void beginSpan(World& world, Visit& visit, const Context& received,
               const Playing& playing) {
    const bool begins = received.trace == 0;
    const std::uint32_t trace = begins ? ++world.traceCount : received.trace;
    const bool sampled = begins ? isSampled(world) : received.parent != 0;
    if (sampled) {
        Span span;
        span.request = visit.request;
        span.trace = trace;
        span.parent = received.parent;
        span.service = visit.service;
        span.began = world.cluster.now;
        span.asked = visit.asked;
        const bool isUsers = visit.caller == visit.service;
        span.awaited = isUsers || visit.asker.slot != noSlot;
        visit.span = addSpan(world, span);
    }
    visit.context = {trace, visit.span};
    const SpanNumber asker = askerOf(world, visit);
    const bool isTorn = begins && asker != 0;
    if (isTorn) {
        say(playing, events.torn,
            "The {service} service starts a separate trace. It received no "
            "traceparent header, so its span will be missing from the trace of "
            "request {request}.",
            visit.service, visit.request);
    }
    const bool isWrong =
        !isTorn && sampled && asker != 0 && received.parent != asker;
    if (isWrong) world.ghosts.wrongParent = visit.span;
    const bool unchanged = world.flaws.has(Flaw::passesOnUnchanged);
    if (unchanged && received.parent != 0) visit.context = received;
}
// [begin-span]

void endSpan(World& world, SpanNumber number, bool failed) {
    if (number == 0) return;
    Span span = world.span(number);
    span.open = false;
    span.ended = world.cluster.now;
    span.failed = failed;
    world.spans.set(number - 1, span);
}

void hearOf(World& world, SpanNumber number) {
    if (number == 0) return;
    Span span = world.span(number);
    span.heard = world.cluster.now;
    world.spans.set(number - 1, span);
}

std::vector<SpanNumber> traceOf(const World& world, RequestNumber number) {
    std::vector<SpanNumber> trace;
    const AdjustedTrace adjusted(world, number);
    for (const AdjustedSpan& span : adjusted.spans()) {
        const Span& root = world.span(world.request(number).firstSpan);
        if (world.span(span.number).trace == root.trace)
            trace.push_back(span.number);
    }
    return trace;
}

std::vector<Stretch> criticalPath(const World& world, RequestNumber request) {
    return criticalPath(world, request, AdjustedTrace(world, request));
}

std::vector<Stretch> criticalPath(const World& world, RequestNumber request,
                                  const AdjustedTrace& trace) {
    if (trace.spans().empty()) return {};
    return PathFinder(world, trace).pathFrom(world.request(request).firstSpan);
}

std::vector<SpanNumber> spansOn(const std::vector<Stretch>& path) {
    std::vector<SpanNumber> spans;
    for (const Stretch& stretch : path)
        spans.push_back(stretch.span);
    std::sort(spans.begin(), spans.end());
    spans.erase(std::unique(spans.begin(), spans.end()), spans.end());
    return spans;
}

SpanNumber longestOn(const std::vector<Stretch>& path) {
    SpanNumber longest = 0;
    Duration most{};
    std::map<SpanNumber, Duration> times;
    for (const Stretch& stretch : path)
        times[stretch.span] += stretch.to - stretch.from;
    for (const Stretch& stretch : path) {
        if (times[stretch.span] <= most) continue;
        most = times[stretch.span];
        longest = stretch.span;
    }
    return longest;
}

// [log]
// Each service timestamps its log lines with its own clock, and a log viewer
// sorts them by timestamp without any adjustment.
std::vector<LogLine> logOf(const World& world, RequestNumber request) {
    std::vector<LogLine> lines;
    const AdjustedTrace trace(world, request);
    for (const AdjustedSpan& adjusted : trace.spans()) {
        const SpanNumber at = adjusted.number;
        const Span& span = world.span(at);
        lines.push_back({reportedTime(world, span, span.began), at, false});
        if (span.open) continue;
        lines.push_back({reportedTime(world, span, span.ended), at, true});
    }
    stableSort(lines, [](const LogLine& a, const LogLine& b) {
        return a.stamp < b.stamp;
    });
    return lines;
}
// [log]

}  // namespace lockstep::observe
