// SPDX-License-Identifier: GPL-3.0-or-later
#include "breaker/checkouts.h"

#include <algorithm>

#include "breaker/calls.h"
#include "requests/arrivals.h"

namespace lockstep::breaker {
namespace {

constexpr Duration checkoutTime{300'000};

struct CheckoutEvents {
    EventKind started{
        "breaker.checkout_started", {subject("checkout")}, Weight::small};
    EventKind finished{
        "breaker.checkout_finished", {subject("checkout")}, Weight::small};
    EventKind failed{"breaker.checkout_failed", {subject("checkout")}};
};
constexpr CheckoutEvents checkoutEvents;

void logCheckout(World& world, LogEntry::Kind kind, const Checkout& checkout,
                 const Playing& playing) {
    PendingEntry logged(world, 0, playing);
    logged.entry.checkout = checkout.number;
    logged.entry.thread = checkout.thread;
    logged.add(kind);
}

std::uint16_t firstUnusedThread(const Checkouts& all) {
    std::uint16_t thread = 0;
    const auto usesIt = [&](const Checkout& one) {
        return one.thread == thread;
    };
    while (std::any_of(all.running.begin(), all.running.end(), usesIt))
        ++thread;
    return thread;
}

// [checkout]
// A checkout never calls the dependency, but it shares the pool with the calls
// that do.
void startCheckout(World& world, const Action&, const Playing& playing) {
    Checkouts& all = world.checkouts;
    Checkout checkout{++all.arrived, firstUnusedThread(all), {}};
    if (hasFreeThread(world, 0)) {
        checkout.end = world.cluster.after(checkoutTime);
        all.running.push_back(checkout);
        say(playing, checkoutEvents.started,
            "Checkout {checkout} gets a thread. It makes no call to the "
            "dependency.",
            checkout.number);
        logCheckout(world, Result::checkoutStarted, checkout, playing);
    } else {
        ++all.failed;
        say(playing, checkoutEvents.failed,
            "Checkout {checkout} fails because no thread is free. It shares "
            "the pool with the calls to the dependency.",
            checkout.number);
        logCheckout(world, Result::checkoutFailed, checkout, playing);
    }
    scheduleCheckout(world);
}
// [checkout]

void finishCheckout(World& world, const Action&, const Playing& playing) {
    auto& running = world.checkouts.running;
    const Checkout checkout = running[0];
    running.erase(running.begin());
    say(playing, checkoutEvents.finished,
        "Checkout {checkout} succeeds and releases its thread.",
        checkout.number);
    logCheckout(world, Result::checkoutFinished, checkout, playing);
}

void whereThereAreCheckouts(
    const World& world, const Glob&,
    FunctionRef<void(const FactNames&, const Checkouts&)> visit) {
    if (world.around.checkouts) visit({}, world.checkouts);
}

}  // namespace

void scheduleCheckout(World& world) {
    // Each gap has its own generator, so that checkouts never change the calls.
    const std::uint64_t seed = Random(~world.setup->scenario.seed).next();
    Random random(mixed(seed + world.checkouts.arrived));
    world.checkouts.next =
        requests::arrivalTimer(world.cluster, random, world.around.checkouts);
}

std::vector<DeclaredVerb<World>> checkoutVerbs() {
    return {
        DeclaredVerb<World>(
            BreakerVerb::checkout, "checkout", {}, "Check out",
            "Makes the next checkout arrive now.", startCheckout,
            [](const World& world, const Action&) -> std::string {
                return world.around.checkouts ? ""
                                              : "the checkouts setting is none";
            })
            .unlisted(),
        DeclaredVerb<World>(
            BreakerVerb::finishCheckout, "finish-checkout", {},
            "Finish a checkout", "Completes the oldest checkout in progress.",
            finishCheckout,
            [](const World& world, const Action&) -> std::string {
                return world.checkouts.running.empty()
                           ? "no checkout is in progress"
                           : "";
            })
            .unlisted(),
    };
}

void addCheckoutFacts(FactTable<World>& facts) {
    facts.addOf(
        whereThereAreCheckouts,
        {{"checkouts-arrived", FactKind::number, "",
          "The number of checkouts so far.",
          [](const World&, const Checkouts& all) -> Value {
              return all.arrived;
          }},
         {"checkouts-failed", FactKind::number, "",
          "The number of checkouts that had no free thread.",
          [](const World&, const Checkouts& all) -> Value {
              return all.failed;
          }},
         {"checkouts-running", FactKind::number, "",
          "The number of checkouts in progress.",
          [](const World&, const Checkouts& all) -> Value {
              return static_cast<std::uint32_t>(all.running.size());
          }},
         {"busy-threads", FactKind::number, "",
          "The number of threads that the first caller's calls and checkouts "
          "hold.",
          [](const World& world, const Checkouts&) -> Value {
              return static_cast<std::uint32_t>(busyThreads(world, 0));
          }}});
}

void addCheckoutEvents(TopicInfo& about) {
    for (const auto& kind : eventsIn(checkoutEvents))
        about.eventKinds.push_back(kind);
}

}  // namespace lockstep::breaker
