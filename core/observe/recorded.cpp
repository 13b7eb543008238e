// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/recorded.h"

#include <algorithm>
#include <vector>

#include "kernel/number.h"
#include "observe/events.h"
#include "observe/shop.h"
#include "observe/trace.h"

namespace lockstep::observe {
namespace {

std::optional<Time> millisecondsIn(const std::string& text) {
    return parseDuration(text + " ms");
}

// One value of a recorded span; false if it cannot be.
bool read(World& world, Recorded& span, const Setting& setting) {
    const std::string& text = setting.value;
    if (setting.name == "span") {
        span.name = world.setup->symbols.intern(text);
        return true;
    }
    if (setting.name == "trace" || setting.name == "of") {
        const auto number = readNumber(text);
        if (!number || *number == 0) return false;
        (setting.name == "of" ? span.parent : span.trace) = *number;
        return true;
    }
    if (setting.name == "from" || setting.name == "to") {
        const auto time = millisecondsIn(text);
        if (time) (setting.name == "from" ? span.began : span.ended) = *time;
        return time.has_value();
    }
    if (setting.name == "error") {
        span.failed = text == "yes";
        return span.failed || text == "no";
    }
    if (setting.name == "awaited") {
        span.awaited = text == "yes";
        return span.awaited || text == "no";
    }
    return false;
}

// The request that a recorded trace stands for; begun with its first span.
RequestNumber requestOf(World& world, std::uint32_t trace) {
    while (world.requests.size() < trace) {
        Request request;
        request.began = world.cluster.now;
        world.requests.pushBack(request);
    }
    return trace;
}

// The places of the spans, each after its parent's.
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

// At one moment spans begin first, and then end in the order of the head.
void scheduleBegin(World& world, std::uint32_t place) {
    world.begins.set(place, {true, Time{}, world.recorded[place].began, 0});
}

void scheduleEnd(World& world, std::uint32_t place) {
    world.ends.set(place,
                   {true, Time{}, world.recorded[place].ended, place + 1});
}

}  // namespace

std::string readSpan(World& world, ServerId service, const Given& given) {
    Recorded span;
    span.service = service;
    span.trace = 1;
    for (const Setting& setting : given.settings) {
        if (read(world, span, setting)) continue;
        return setting.name + "=" + setting.value +
               " says nothing of a span; it takes span=NAME trace=1 of=1 "
               "from=0 to=12.5 error=yes awaited=no";
    }
    if (span.ended < span.began) return "a span cannot end before it begins";
    world.recorded.pushBack(span);
    return {};
}

std::vector<std::uint32_t> circlesIn(const std::vector<Recorded>& spans) {
    std::vector<std::uint32_t> reachedFrom(spans.size() + 1);
    std::vector<std::uint32_t> circles;
    for (std::uint32_t first = 1; first <= spans.size(); ++first) {
        std::uint32_t at = first;
        for (; at != 0 && reachedFrom[at] == 0; at = spans[at - 1].parent)
            reachedFrom[at] = first;
        if (reachedFrom[at] == first) circles.push_back(at - 1);
    }
    return circles;
}

std::vector<std::uint32_t> align(std::vector<Recorded>& spans) {
    std::vector<std::uint32_t> order = parentsFirst(spans);
    std::vector<Duration> moved(spans.size());
    for (const std::uint32_t i : order) {
        Recorded& span = spans[i];
        if (span.parent == 0) continue;
        const Recorded& parent = spans[span.parent - 1];
        if (parent.service == span.service) moved[i] = moved[span.parent - 1];
        moved[i] = std::max(moved[i], parent.began - span.began);
        span.began += moved[i];
        span.ended += moved[i];
    }
    std::stable_sort(order.begin(), order.end(), [&](auto a, auto b) {
        return spans[a].began < spans[b].began;
    });
    return order;
}

std::string schedule(World& world) {
    const std::size_t count = world.recorded.size();
    if (count == 0) return {};
    std::vector<Recorded> spans;
    for (std::size_t i = 0; i < count; ++i) {
        spans.push_back(world.recorded[i]);
        if (spans[i].parent <= count) continue;
        return "there is no recorded span " + std::to_string(spans[i].parent) +
               "; there are " + std::to_string(count);
    }
    const std::vector<std::uint32_t> wrong = circlesIn(spans);
    if (!wrong.empty()) {
        return "recorded span " + std::to_string(wrong.front() + 1) +
               " hangs from itself";
    }
    const std::vector<std::uint32_t> order = align(spans);
    for (std::size_t i = 0; i < count; ++i) {
        if (i + 1 < count) spans[order[i]].next = order[i + 1] + 1;
        world.recorded.set(order[i], spans[order[i]]);
    }
    scheduleBegin(world, order.front());
    return {};
}

void beginRecorded(World& world, std::uint32_t place, const Playing& playing) {
    Recorded recorded = world.recorded[place];
    Span span;
    span.request = requestOf(world, recorded.trace);
    span.trace = recorded.trace;
    if (recorded.parent != 0)
        span.parent = world.recorded[recorded.parent - 1].span;
    span.service = recorded.service;
    span.name = recorded.name;
    span.began = world.cluster.now;
    span.awaited = recorded.awaited;
    recorded.span = addSpan(world, span);
    world.recorded.set(place, recorded);
    world.begins.remove(place);
    if (recorded.next != 0) scheduleBegin(world, recorded.next - 1);
    scheduleEnd(world, place);
    Outbox<Message>(world.cluster, recorded.service, playing)
        .say(events.began, "{service} begins {name}, for request {request}.",
             recorded.service, recorded.name, span.request);
}

void endRecorded(World& world, std::uint32_t place, const Playing& playing) {
    const Recorded recorded = world.recorded[place];
    world.ends.remove(place);
    endSpan(world, recorded.span, recorded.failed);
    const Duration took = recorded.ended - recorded.began;
    measure(world, recorded.service, took, recorded.failed);
    Outbox<Message> out(world.cluster, recorded.service, playing);
    if (recorded.failed) {
        out.say(events.failed, "{service} fails at {name}, after {time}.",
                recorded.service, recorded.name, took);
    } else {
        out.say(events.ended, "{service} ends {name}, after {time}.",
                recorded.service, recorded.name, took);
    }
    if (world.request(recorded.trace).firstSpan != recorded.span) return;
    closeRequest(world, recorded.trace, recorded.failed);
    world.latencies.add(took);
    say(playing, recorded.failed ? events.refused : events.answered,
        recorded.failed
            ? "The user gets an error after {time}, for request {request}."
            : "The user has the answer after {time}, for request {request}.",
        took, recorded.trace);
}

}  // namespace lockstep::observe
