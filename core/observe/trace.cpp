// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/trace.h"

#include <algorithm>
#include <map>

#include "observe/events.h"

namespace lockstep::observe {
namespace {

// A span that is still open has lasted until now.
Time endOf(const World& world, const Span& span) {
    return span.open ? world.cluster.now : span.ended;
}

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
    PathFinder(const World& world, const std::vector<SpanNumber>& trace)
        : world_(world) {
        for (const SpanNumber number : trace) {
            const Span& span = world.span(number);
            if (span.awaited) children_[span.parent].push_back(number);
        }
        for (auto& [parent, children] : children_) {
            std::sort(children.begin(), children.end(),
                      [&](SpanNumber a, SpanNumber b) {
                          const Time first = endOf(world, world.span(a));
                          const Time second = endOf(world, world.span(b));
                          return first != second ? first > second : a > b;
                      });
        }
    }

    std::vector<Stretch> pathFrom(SpanNumber root) {
        waitedFor_.emplace_back(root, endOf(world_, world_.span(root)));
        while (!waitedFor_.empty()) {
            const auto [number, end] = waitedFor_.back();
            waitedFor_.pop_back();
            follow(number, end);
        }
        std::stable_sort(
            path_.begin(), path_.end(),
            [](const Stretch& a, const Stretch& b) { return a.from < b.from; });
        return std::move(path_);
    }

private:
    void follow(SpanNumber number, Time end);

    const std::vector<SpanNumber>& childrenOf(SpanNumber parent) const {
        static const std::vector<SpanNumber> none;
        const auto found = children_.find(parent);
        return found == children_.end() ? none : found->second;
    }
    void add(SpanNumber span, Time from, Time to) {
        if (from < to) path_.push_back({span, from, to});
    }

    const World& world_;
    std::map<SpanNumber, std::vector<SpanNumber>> children_;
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

// [critical-path]
// Backwards from the end: the child that ended last was waited for; before it
// began, the one that had ended last by then; and so on. What is left is the
// span's own.
void PathFinder::follow(SpanNumber number, Time end) {
    const Time began = world_.span(number).began;
    Time at = end;
    for (const SpanNumber child : childrenOf(number)) {
        const Span& span = world_.span(child);
        Time ended = std::min(endOf(world_, span), end);
        if (onlySeemsToOverlap(ended - at, ended - span.began, end - began))
            ended = at;
        const Time heard = std::max(span.heard, ended);
        if (heard > at || ended <= began || span.began >= end) continue;
        add(number, heard, at);
        waitedFor_.emplace_back(child, ended);
        const bool isKnown = span.heard > Time{};
        at = std::max(isKnown ? span.asked : span.began, began);
    }
    add(number, began, at);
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
            "{service} gets no traceparent and begins a trace of its own. The "
            "trace of request {request} is torn.",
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
    if (number == 0 || number > world.requests.size()) return trace;
    const SpanNumber first = world.request(number).firstSpan;
    for (SpanNumber at = first; at != 0; at = world.span(at).next) {
        if (world.span(at).trace == world.span(first).trace)
            trace.push_back(at);
    }
    return trace;
}

std::vector<Stretch> criticalPath(const World& world, RequestNumber request) {
    const auto trace = traceOf(world, request);
    if (trace.empty()) return {};
    return PathFinder(world, trace).pathFrom(trace.front());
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
    for (const auto& [span, own] : times) {
        if (own <= most) continue;
        most = own;
        longest = span;
    }
    return longest;
}

// [log]
// Lines have no other order than their stamps, and each service stamps by a
// clock of its own.
std::vector<LogLine> logOf(const World& world, RequestNumber request) {
    std::vector<LogLine> lines;
    if (request == 0 || request > world.requests.size()) return lines;
    const SpanNumber first = world.request(request).firstSpan;
    for (SpanNumber at = first; at != 0; at = world.span(at).next) {
        const Span& span = world.span(at);
        const Duration offset = world.at(span.service).offset;
        lines.push_back({span.began + offset, at, false});
        if (!span.open) lines.push_back({span.ended + offset, at, true});
    }
    std::stable_sort(
        lines.begin(), lines.end(),
        [](const LogLine& a, const LogLine& b) { return a.stamp < b.stamp; });
    return lines;
}
// [log]

}  // namespace lockstep::observe
