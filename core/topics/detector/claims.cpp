// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "detector/topic.h"

namespace lockstep::detector {
namespace {

using Broken = const Breach&;

// --- Whoever is down is suspected in the end --------------------------------

// A detector suspects, or waits for the moment when it will; and only a
// heartbeat ends a suspicion.
void heartbeatsFind(const World& before, const World& after, Broken broken) {
    if (!after.cluster.up(watcher)) return;
    for (const ServerId id : after.cluster.servers()) {
        if (id == watcher || after.cluster.up(id)) continue;
        const Watch& watch = after.watch(id);
        for (const Detector by : heartbeatDetectors) {
            const Doubt& doubt = watch.by(by);
            if (!doubt.suspects && !doubt.patience.running) {
                broken("{server} is down, and will never be suspected.", id);
            }
            const bool forgot = before.watch(id).by(by).suspects &&
                                !doubt.suspects &&
                                watch.heard == before.watch(id).heard;
            if (forgot && before.cluster.up(watcher) &&
                !after.cluster.exploring) {
                broken("{server} is down, and is trusted again.", id);
            }
        }
    }
}

// In two rounds everybody is pinged by everybody, and in one period more who
// does not answer is suspected.
void swimFinds(const World& after, Broken broken) {
    const auto periods = static_cast<std::int64_t>(2 * after.cluster.size());
    const Duration enough = after.settings.interval * (periods + 1);
    for (const ServerId id : after.cluster.servers()) {
        const auto& crashed = after.fates[id.index].crashed;
        if (!crashed) continue;
        for (const ServerId by : after.cluster.servers()) {
            if (!after.acts(by)) continue;
            const Member& member = after.seen(by, id);
            const Time since =
                std::max({*crashed, member.changed, after.at(by).steady});
            if (member.state != State::alive ||
                after.cluster.now - since <= enough) {
                continue;
            }
            broken(
                "{server} has been down for long, and {other} still "
                "believes it to be alive.",
                id, by);
        }
    }
}

void findsInTheEnd(const World& before, const World& after, Broken broken) {
    if (after.isSwim()) {
        swimFinds(after, broken);
    } else if (!before.isSwim()) {
        heartbeatsFind(before, after, broken);
    }
}

// --- Nobody is suspected too early ------------------------------------------

void waitsForTheTimeout(const World& before, const World& after,
                        Broken broken) {
    for (const ServerId id : after.cluster.servers()) {
        const Doubt& was = before.watch(id).by(Detector::timeout);
        const bool begins = !was.suspects && was.patience.running &&
                            after.watch(id).by(Detector::timeout).suspects;
        const Duration waited = was.patience.due - was.patience.started;
        const Duration timeout = before.settings.timeout;
        // Nothing is waited for while exploring.
        if (!begins || waited == Duration{} || waited >= timeout) continue;
        broken(
            "{server} is suspected after {waited} already, and the timeout "
            "is {timeout}.",
            id, waited, timeout);
    }
}

const char* withSwim(const World&, const World& after) {
    return after.isSwim() ? "SWIM runs, not heartbeats" : nullptr;
}
const char* withHeartbeats(const World&, const World& after) {
    return after.isSwim() ? nullptr : "SWIM does not run";
}

void asksOthersFirst(const World& before, const World& after, Broken broken) {
    for (const ServerId id : after.cluster.servers()) {
        if (!before.isSwim() || !before.cluster.up(id)) continue;
        const Probe& probe = before.at(id).probe;
        const bool begins = probe.notAsked > 0 &&
                            after.at(id).probe.number > probe.number &&
                            before.seen(id, probe.target).state == State::alive;
        if (!begins || !after.cluster.up(id) ||
            after.seen(id, probe.target).state == State::alive) {
            continue;
        }
        broken(
            "{server} suspects {other} because of its own ping alone, and "
            "has asked nobody else.",
            id, probe.target);
    }
}

void defendsItself(const World&, const World& after, Broken broken) {
    for (const ServerId id : after.cluster.servers()) {
        if (!after.cluster.up(id) || after.seen(id, id).state == State::alive)
            continue;
        broken(
            "{server} hears that others believe it to be down, and does not "
            "contradict.",
            id);
    }
}

}  // namespace

std::vector<DeclaredClaim<World>> claims() {
    return {
        {"found-in-the-end", "The dead are found",
         "Whoever is down is suspected in the end, and stays so.",
         "Chandra and Toueg 1996, strong completeness", findsInTheEnd},
        {"no-hasty-suspicion", "No haste",
         "The timeout suspects nobody who was silent for a shorter time.",
         "Chen, Toueg and Aguilera 2002", waitsForTheTimeout, withSwim},
        {"asks-first", "Others are asked first",
         "A server that does not answer is suspected only after others have "
         "tried to reach it as well.",
         "Das, Gupta and Motivala 2002, section 3.1", asksOthersFirst,
         withHeartbeats},
        {"defends-itself", "Live members refute",
         "A server refutes a suspicion as soon as it learns of it. With rejoin "
         "on, it also refutes a report that it is dead.",
         "Das, Gupta and Motivala 2002, section 4.2 (suspicion); memberlist, "
         "deadNode in state.go (death)",
         defendsItself, withHeartbeats},
    };
}

}  // namespace lockstep::detector
