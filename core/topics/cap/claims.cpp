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
    const bool isGiven =
        &before == &after && !after.setup->scenario.givens.empty();
    if (!history.isViolated() || (before.history.isViolated() && !isGiven))
        return;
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
               : "only linearizable mode guarantees it";
}

// [always-available]
// In local mode, a client's local server responds without waiting for any other
// server.
void ownServerAnswers(const World& before, const World& after, Broken broken) {
    if (after.unanswered == before.unanswered) return;
    broken("A client's local server received a request but did not respond.");
}
// [always-available]

const char* whyNotAvailable(const World&, const World& after) {
    if (after.usesSessionTokens())
        return "a client with a session token may reject its local server's "
               "response";
    return after.settings.mode == Mode::local
               ? nullptr
               : "only local mode can complete a request with a single server";
}

// [converge]
// Once every replica has merged the data of all the others, and nothing has
// changed since, the replicas must be identical.
void allAlike(const World&, const World& after, Broken broken) {
    for (const ServerId id : after.replicas()) {
        if (after.at(id).heard.size() + 1 < after.replicas().size()) return;
    }
    for (const ServerId id : after.replicas()) {
        const Server& server = after.at(id);
        for (const Row& row : after.servers[0].copy.rows) {
            const Versions* versions = server.copy.find(row.key);
            if (versions && *versions == row.versions) continue;
            broken(
                "{server} and {other} still have different values for {key}.",
                ServerId{0}, server.copy.of, row.key);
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
        {"own-server-answers", "Availability",
         "Every request that reaches the client's local server receives a "
         "response.",
         "Gilbert and Lynch 2002", ownServerAnswers, whyNotAvailable},
        {"copies-converge", "Convergence",
         "Once the writes stop and all replicas have exchanged their data, "
         "they store the same values.",
         "Terry et al. 1994", allAlike},
    };
}

}  // namespace lockstep::cap
