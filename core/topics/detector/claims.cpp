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
                broken(
                    "{server} has crashed, but the monitor will never suspect "
                    "it.",
                    id);
            }
            const bool forgot = before.watch(id).by(by).suspects &&
                                !doubt.suspects &&
                                watch.heard == before.watch(id).heard;
            if (forgot && before.cluster.up(watcher) &&
                !after.cluster.exploring) {
                broken(
                    "The monitor trusts {server} again, although it is still "
                    "down.",
                    id);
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
                "{server} crashed more than two probe rounds ago, but {other} "
                "still considers it alive.",
                id, by);
        }
    }
}

void findsInTheEnd(const World& before, const World& after, Broken broken) {
    if (after.isSwim()) {
        swimFinds(after, broken);
    } else if (before.isHeartbeat()) {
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
            "{server} is suspected after only {waited}, although the timeout "
            "is {timeout}.",
            id, waited, timeout);
    }
}

const char* unlessDetecting(const World&, const World& after) {
    return after.isHeartbeat() || after.isSwim()
               ? nullptr
               : "no failure detector is running";
}
const char* unlessHeartbeats(const World&, const World& after) {
    return after.isHeartbeat() ? nullptr : "this protocol has no heartbeats";
}
const char* unlessSwim(const World&, const World& after) {
    return after.isSwim() ? nullptr : "the protocol is not SWIM";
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
            "{server} suspects {other} after one unanswered ping, without "
            "trying an indirect probe.",
            id, probe.target);
    }
}

void defendsItself(const World&, const World& after, Broken broken) {
    for (const ServerId id : after.cluster.servers()) {
        if (!after.cluster.up(id) || after.seen(id, id).state == State::alive)
            continue;
        broken(
            "{server} has learned that it is suspected or considered dead, but "
            "does not refute the report.",
            id);
    }
}

// --- The two generals -------------------------------------------------------

// No protocol guarantees agreement in every run. This one fails in exactly the
// runs that are exempted here.
const char* unlessAgreementIsPossible(const World&, const World& after) {
    if (!after.isGenerals()) return "there are no generals";
    const Campaign& campaign = after.campaign;
    if (!campaign.isDecided()) return nullptr;
    const std::uint32_t last = campaign.messengers;
    if (campaign.at(senderOf(last)).sent == last &&
        campaign.at(recipientOf(last)).received != last) {
        return "the last message missed the deadline, which this protocol "
               "cannot tolerate";
    }
    const bool bothAct = after.acts(senderOf(1)) && after.acts(recipientOf(1));
    return bothAct ? nullptr : "a general is down or paused";
}

void generalsAgree(const World& before, const World& after, Broken broken) {
    const auto& generals = after.campaign.generals;
    if (before.campaign.isDecided() ||
        generals[0].decision == generals[1].decision)
        return;
    const bool isFirst = generals[0].decision == Decision::attack;
    broken("{general} attacks alone.", isFirst ? senderOf(1) : recipientOf(1));
}

// --- Leases -----------------------------------------------------------------

const char* unlessLeases(const World&, const World& after) {
    return after.isLease() ? nullptr : "there is no lock service";
}

void acceptsNoStaleWrite(const World& before, const World& after,
                         Broken broken) {
    if (after.storage.stale == before.storage.stale) return;
    broken(
        "Storage accepted a stale write, although it had already seen token "
        "{token}.",
        after.storage.highestToken);
}

}  // namespace

std::vector<DeclaredClaim<World>> claims() {
    return {
        {"found-in-the-end", "Strong completeness",
         "Every crashed server is eventually suspected, and remains suspected "
         "while it is down.",
         "Chandra and Toueg 1996, strong completeness", findsInTheEnd,
         unlessDetecting},
        {"no-hasty-suspicion", "No early suspicion",
         "The timeout detector suspects a server only after the configured "
         "timeout has passed.",
         "Chen, Toueg, and Aguilera 2002", waitsForTheTimeout,
         unlessHeartbeats},
        {"asks-first", "Indirect probe first",
         "A member is suspected only after other members have also been asked "
         "to ping it.",
         "Das, Gupta, and Motivala 2002, section 3.1", asksOthersFirst,
         unlessSwim},
        {"defends-itself", "Live members refute",
         "A live member refutes a false report about itself as soon as the "
         "protocol allows.",
         "Das, Gupta, and Motivala 2002, section 4.2 (suspicion); memberlist, "
         "deadNode in state.go (death)",
         defendsItself, unlessSwim},
        {"generals-agree", "Agreement",
         "Either both generals attack or neither does, unless the last message "
         "is sent but does not arrive by dawn.",
         "Halpern and Moses 1990, coordinated attack", generalsAgree,
         unlessAgreementIsPossible},
        {"no-stale-write", "No stale writes",
         "Storage never accepts a write whose fencing token is lower than that "
         "of a write it has already accepted.",
         "Kleppmann 2017, chapter 8", acceptsNoStaleWrite, unlessLeases},
    };
}

}  // namespace lockstep::detector
