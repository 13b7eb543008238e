// SPDX-License-Identifier: GPL-3.0-or-later
#include "system/flow.h"

#include <algorithm>

#include "balance/serve.h"
#include "breaker/calls.h"
#include "breaker/events.h"
#include "retry/client.h"
#include "retry/dependency.h"
#include "system/events.h"
#include "system/orders.h"

namespace lockstep::system {
namespace {

// The breaker has its own call numbers, so the system reports only its state
// changes and the effects of its flaws.
class Milestones {
public:
    explicit Milestones(const Playing& playing) : playing_(playing) {
        quiet_ = playing;
        if (playing.events) quiet_.events = &all_;
    }
    Milestones(const Milestones&) = delete;
    Milestones& operator=(const Milestones&) = delete;
    ~Milestones() {
        for (const Event& event : all_) {
            const bool isFlawed = event.sentence.flaw.has_value();
            if (isFlawed && event.kind == &breaker::events.probePassed) {
                // rule: breaker/breaker#let-a-probe-through
                say(playing_, events.extraProbe,
                    {Flaw::openDoor,
                     "The half-open breaker lets another call through, "
                     "although it has reached its probe limit. A correct "
                     "breaker would reject the call."});
            } else if (isFlawed ||
                       event.kind->weight == lockstep::Weight::milestone) {
                playing_.events->push_back(event);
            }
        }
    }
    const Playing& playing() const { return quiet_; }

private:
    const Playing& playing_;
    Playing quiet_;
    Events all_;
};

// [ask]
// Asks the breaker for permission. Returns the number that the breaker assigns
// to the call, or 0 if the breaker rejects it.
breaker::CallNumber ask(World& world, const Playing& playing) {
    const std::uint32_t passed = world.guard.passed;
    const Milestones told(playing);
    const Turn turn(world, world.guard);
    breaker::startCall(world.guard, 0, ServerId{}, told.playing());
    return world.guard.passed > passed ? world.guard.asked : 0;
}
// [ask]

void tellBreaker(World& world, breaker::CallNumber passed, bool failed,
                 bool late, const Playing& playing) {
    if (passed == 0) return;
    const Milestones told(playing);
    breaker::finish(*Turn(world, world.guard), passed, failed, late,
                    told.playing());
}

template <class List, class Item>
void put(List& list, std::size_t at, const Item& item) {
    while (list.size() <= at)
        list.pushBack({});
    list.set(at, item);
}

// [fallback]
// The fallback wraps both the retry and the breaker, so it answers every call
// that fails, whatever the cause. The call still failed: it is not goodput, and
// neither the breaker nor the retry throttle sees a success.
void fallBack(World& world, retry::CallNumber call, const Playing& playing) {
    if (!world.hasFallback()) return;
    ++world.degraded;
    const char* response =
        world.settings.fallback == Fallback::stale ? "cached" : "default";
    if (call == 0) {
        say(playing, events.degraded,
            "The fallback answers the rejected call with a {response} "
            "response.",
            response);
        return;
    }
    say(playing, events.degraded,
        "The fallback answers call {call} with a {response} response. That "
        "does not count as goodput.",
        call, response);
}
// [fallback]

// [inside]
// When the breaker wraps the retry, it records one result per call, after the
// call's last attempt.
void noteEnd(World& world, const CallSnapshot& before, const Playing& playing) {
    if (before.number == 0) return;
    if (world.clients.calls[before.slot].number == before.number) return;
    const bool failed = world.clients.gaveUp != before.gaveUp;
    if (before.slot < world.passages.size()) {
        const Passage passage = world.passages[before.slot];
        if (passage.call != 0) world.passages.set(before.slot, {});
        tellBreaker(world, passage.passed, failed, false, playing);
    }
    if (failed) fallBack(world, before.number, playing);
}
// [inside]

void countDone(World& world, retry::CallNumber call) {
    ++(isImportant(world, call) ? world.importantDone : world.restDone);
}

// An attempt has its answer, unless its client gave it up before.
void answer(World& world, const Journey& journey, retry::Answer answer,
            const Playing& playing) {
    const retry::Attempt attempt = world.clients.attempts[journey.attempt];
    const CallSnapshot before(world, attempt.slot);
    const std::uint64_t succeeded = world.clients.succeeded;
    if (!attempt.abandoned) {
        tellBreaker(world, journey.passed, answer != retry::Answer::success,
                    false, playing);
    }
    retry::answerAttempt(*Turn(world, world.clients), journey.attempt, answer,
                         playing);
    if (world.clients.succeeded != succeeded) countDone(world, attempt.call);
    if (!attempt.abandoned) noteEnd(world, before, playing);
}

// [turn-back]
// A rejected attempt is retried like any other error, unless the client is set
// to give up after a rejection or has a fallback to use instead.
void turnBack(World& world, retry::Slot attempt, const Playing& playing) {
    const CallSnapshot before(world, world.clients.attempts[attempt].slot);
    if (world.hasFallback()) {
        retry::failCall(*Turn(world, world.clients), attempt);
    } else {
        retry::turnAway(*Turn(world, world.clients), attempt,
                        world.settings.retriesRefused
                            ? retry::Answer::error
                            : retry::Answer::permanent,
                        playing);
    }
    noteEnd(world, before, playing);
}
// [turn-back]

void sayRefusal(World& world, const retry::Attempt& attempt,
                const Playing& playing) {
    if (world.guard.last == breaker::Last::starved) {
        say(playing, events.noThread,
            "Attempt {attempt} of call {call} fails because no thread is free. "
            "Every thread is waiting for a response from the servers.",
            attempt.number, attempt.call);
        return;
    }
    say(playing, events.attemptRefused,
        "The breaker rejects attempt {attempt} of call {call}. The attempt "
        "fails fast, without reaching a server.",
        attempt.number, attempt.call);
}

// How many requests wait for each worker of the servers that answer.
double queueLength(const World& world) {
    std::uint32_t waiting = 0;
    std::uint32_t workers = 0;
    for (std::uint16_t i = 0; i < world.pool.servers.size(); ++i) {
        if (!world.pool.cluster.up({i}) || world.pool.servers[i].hangs)
            continue;
        waiting += world.pool.servers[i].waiting;
        workers += world.pool.settings.workers;
    }
    return static_cast<double>(waiting) / std::max(workers, 1U);
}

// How long its client waits for an attempt; nothing: for ever.
std::optional<Duration> patienceFor(const World& world,
                                    const retry::Attempt& attempt) {
    const retry::Settings& settings = world.clients.settings;
    if (!settings.deadline) return settings.timeout;
    const Duration left = world.clients.calls[attempt.slot].started +
                          *settings.deadline - world.cluster.now;
    return std::min(left, settings.timeout.value_or(left));
}

// [shed]
// Admission control. Rejecting a request costs almost nothing, whereas serving
// one whose client has timed out costs full price and helps nobody.
bool isShed(const World& world, const retry::Attempt& attempt) {
    constexpr double longest = 5;  // waiting requests per worker
    const double queue = queueLength(world);
    switch (world.settings.shed) {
        case Shed::none: return false;
        case Shed::queue: return queue >= longest;
        case Shed::priority:
            return queue >=
                   (isImportant(world, attempt.call) ? longest : longest / 2);
        case Shed::deadline: break;
    }
    // Estimate the latency: the queued requests, the one in service, and this
    // one each take the mean service time.
    const auto& service = world.pool.settings.service;
    const auto timeout = patienceFor(world, attempt);
    if (!service || !timeout) return false;
    const auto each =
        static_cast<double>((service->low + service->high).count());
    return (queue + 2) * each / 2 > static_cast<double>(timeout->count());
}
// [shed]

// [cancel]
// Cancellation propagation. The servers learn that the client has given up, so
// they stop working on its request.
void cancel(World& world, balance::Slot slot, const Playing& playing) {
    const Journey journey = world.journeys[slot];
    world.journeys.set(slot, {});
    ++world.cancelled;
    say(playing, events.cancelled,
        "Request {request} is canceled. Its client has given up, so any more "
        "work on it would be wasted.",
        journey.request, world.pool.requests[slot].server);
    balance::endRequest(*Turn(world, world.pool), slot, balance::Ending::hangUp,
                        playing);
    retry::giveBack(world.clients, journey.attempt);
}
// [cancel]

}  // namespace

CallSnapshot::CallSnapshot(const World& world, retry::Slot callSlot)
    : slot(callSlot),
      number(slot == retry::noSlot ? 0 : world.clients.calls[slot].number),
      gaveUp(world.clients.gaveUp) {}

bool isImportant(const World& world, retry::CallNumber call) {
    return Digest().add(call).value() % 1'000'000 < world.settings.important;
}

// [call]
void call(World& world, const Playing& playing) {
    Passage passage;
    if (world.settings.guarded && !world.outside()) {
        passage.passed = ask(world, playing);
        if (passage.passed == 0) {
            ++world.turnedAway;
            ++world.refused;
            say(playing, events.callRefused,
                "The breaker rejects a new call. The call fails fast, before "
                "making its first attempt.");
            fallBack(world, 0, playing);
            return;
        }
    }
    retry::startCall(*Turn(world, world.clients), playing);
    if (passage.passed != 0) {
        const retry::Slot attempt = world.clients.handedOn;
        passage.call = world.clients.made;
        put(world.passages, world.clients.attempts[attempt].slot, passage);
    }
    sendOn(world, playing);
}
// [call]

// [send-on]
void sendOn(World& world, const Playing& playing) {
    Journey journey;
    journey.attempt = world.clients.handedOn;
    if (journey.attempt == retry::noSlot) return;
    world.clients.handedOn = retry::noSlot;
    const retry::Attempt attempt = world.clients.attempts[journey.attempt];
    // The breaker does not count a shed attempt as a failure.
    if (isShed(world, attempt)) {
        ++world.shed;
        say(playing, events.shed,
            "Attempt {attempt} of call {call} is shed. The servers' queues are "
            "too long to admit it.",
            attempt.number, attempt.call);
        turnBack(world, journey.attempt, playing);
        return;
    }
    if (world.settings.guarded && world.outside()) {
        journey.passed = ask(world, playing);
        if (journey.passed == 0) {
            ++world.refused;
            sayRefusal(world, attempt, playing);
            turnBack(world, journey.attempt, playing);
            return;
        }
    }
    journey.request = world.pool.asked + 1;
    world.load.add(world.cluster.now);
    say(playing, events.sentOn,
        "Attempt {attempt} of call {call} reaches the load balancer as request "
        "{request}.",
        attempt.number, attempt.call, journey.request);
    if (world.settings.hasFixedTraffic)
        world.pool.traffic = requests::requestRandom(
            world.clients, attempt.call, attempt.number);
    const balance::Slot slot = balance::arriveRequest(*Turn(world, world.pool),
                                                      Symbol::none, 0, playing);
    if (slot != balance::noSlot) {
        put(world.journeys, slot, journey);
    } else if (!world.hasFallback()) {
        answer(world, journey, retry::Answer::error, playing);
    } else {
        tellBreaker(world, journey.passed, true, false, playing);
        turnBack(world, journey.attempt, playing);
    }
}
// [send-on]

// [bring-back]
void bringBack(World& world, balance::Slot slot, bool done,
               const Playing& playing) {
    const Journey journey = world.journeys[slot];
    world.journeys.set(slot, {});
    if (done && world.hasShards()) {
        const auto number = world.clients.attempts[journey.attempt].call;
        done = placeOrder(world, number, playing);
    }
    answer(world, journey, done ? retry::Answer::success : retry::Answer::error,
           playing);
}
// [bring-back]

// [give-up]
void giveUp(World& world, const CallSnapshot& before, const Playing& playing) {
    const bool propagates = world.settings.propagation;
    const bool isHeard = propagates || !world.guard.calls.empty();
    for (balance::Slot slot = 0; isHeard && slot < world.journeys.size();
         ++slot) {
        Journey journey = world.journeys[slot];
        if (journey.request == 0) continue;
        if (journey.passed == 0 && !propagates) continue;
        if (!world.clients.attempts[journey.attempt].abandoned) continue;
        tellBreaker(world, journey.passed, true, true, playing);
        journey.passed = 0;
        world.journeys.set(slot, journey);
        if (propagates) cancel(world, slot, playing);
    }
    noteEnd(world, before, playing);
}
// [give-up]

}  // namespace lockstep::system
