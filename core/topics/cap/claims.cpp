// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "cap/topic.h"

namespace lockstep::cap {
namespace {

using Broken = const Breach&;

// An imported history is always held to linearizability: the settings say
// nothing about the system that produced it.
void historyFits(const World& before, const World& after, Broken broken) {
    const History& history = after.history;
    if (!history.isViolated() || before.history.isViolated()) return;
    const Operation& one = history.at(history.misfit);
    const bool isPromised = std::all_of(
        history.offending.begin(), history.offending.end(),
        [&](std::uint32_t place) { return history.at(place).isPromised; });
    if (!isPromised && !one.isReported &&
        after.settings.claim == Claimed::promised) {
        return;
    }
    broken(
        "No ordering of the operations explains the response that {client} "
        "got for {key}.",
        one.client, one.key);
}

const char* whyNotLinearizable(const World&, const World& after) {
    const History& history = after.history;
    if (history.isUndecided()) {
        return "the search used up its step budget, so it is unknown whether "
               "the history is linearizable";
    }
    const std::uint32_t latest =
        history.isViolated() ? history.misfit : history.size();
    const bool isImported = latest != 0 && history.at(latest).isReported;
    return isImported || after.settings.mode == Mode::linearizable ||
                   after.settings.claim == Claimed::linearizable
               ? nullptr
               : "only mode linearizable promises it";
}

// [always-available]
// A client that reaches its own server needs nobody else.
void ownServerAnswers(const World& before, const World& after, Broken broken) {
    if (after.unanswered == before.unanswered) return;
    broken("A client's own server took a request, and did not answer it.");
}
// [always-available]

const char* whyNotAvailable(const World&, const World& after) {
    return after.settings.mode == Mode::local
               ? nullptr
               : "only mode local answers without the others";
}

// [converge]
// Once every server has heard all that the others have, and nothing changed
// since, all have the same.
void allAlike(const World&, const World& after, Broken broken) {
    for (const ServerId id : after.allServers()) {
        if (after.at(id).heard.size() + 1 < after.allServers().size()) return;
    }
    for (const Server& server : after.servers) {
        for (const Row& row : after.servers[0].copy.rows) {
            const Versions* versions = server.copy.find(row.key);
            if (versions && *versions == row.versions) continue;
            broken("{server} and {other} still differ in {key}.", ServerId{0},
                   server.copy.of, row.key);
            return;
        }
    }
}
// [converge]

}  // namespace

std::vector<DeclaredClaim<World>> claims() {
    return {
        {"linearizable", "Linearizability",
         "The operations appear to take effect one at a time, in an order "
         "consistent with real time.",
         "Herlihy and Wing 1990", historyFits, whyNotLinearizable},
        {"own-server-answers", "Always an answer",
         "Who reaches its own server gets an answer.",
         "Gilbert and Lynch 2002, availability", ownServerAnswers,
         whyNotAvailable},
        {"copies-converge", "All alike in the end",
         "Once all have heard from all, and nothing changed since, every "
         "server has the same.",
         "Terry and others 1994", allAlike},
    };
}

}  // namespace lockstep::cap
