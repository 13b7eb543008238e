// SPDX-License-Identifier: GPL-3.0-or-later
#include "breaker/calls.h"

namespace lockstep::breaker {

Reading readingOf(const World& world, std::size_t guard) {
    const Breaker& breaker = world.guards[guard].breaker;
    // An open breaker keeps showing the calls that tripped it.
    const Time at = breaker.state == State::open
                        ? breaker.window.latest().value_or(world.cluster.now)
                        : world.cluster.now;
    return {breaker.state,
            breaker.state == State::halfOpen
                ? breaker.probes
                : tallyOf(breaker, world.rules, at),
            breaker.failuresInARow,
            breaker.probesLetThrough,
            breaker.openedAt,
            waitEnds(breaker, world.rules)};
}

// Nobody draws the explorer's worlds, or a breaker inside another topic.
PendingEntry::PendingEntry(World& world, std::size_t guard,
                           const Playing& playing)
    : world_(world),
      isKept_(!playing.exploring && !world.cluster.machines.empty()) {
    entry.guard = static_cast<std::uint32_t>(guard);
    entry.at = world.cluster.now;
    if (isKept_) entry.before = readingOf(world, guard);
}

void PendingEntry::add(LogEntry::Kind kind, CallNumber call, ServerId host) {
    if (!isKept_) return;
    const Breaker& breaker = world_.guards[entry.guard].breaker;
    entry.kind = kind;
    entry.call = call;
    entry.host = host;
    entry.stateAfter = breaker.state;
    entry.usedFallback = world_.fallbacks > fallbacks_;
    if (entry.begins()) {
        entry.isProbe =
            kind == LogEntry::Kind::passed && breaker.state == State::halfOpen;
        if (!isUp(world_, host)) entry.response = LogEntry::Kind::failed;
    }
    if (world_.rules.trip == Trip::consecutive) {
        entry.failuresAfter = breaker.failuresInARow;
    } else if (entry.isCounted || entry.changesState()) {
        entry.failuresAfter = readingOf(world_, entry.guard).window.failures;
    } else {
        entry.failuresAfter = entry.before.window.failures;
    }
    world_.log.add(entry);
}

}  // namespace lockstep::breaker
