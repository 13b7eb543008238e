// SPDX-License-Identifier: GPL-3.0-or-later
#include "paxos/outbox.h"

#include <algorithm>

#include "paxos/events.h"

namespace lockstep::paxos {

// [tell-learners]
// An acceptor tells every learner (2.3). With `multi` it tells the proposers
// too, because a leader should be a learner in all slots (3); the one that the
// ballot belongs to is told anyway.
void Outbox::sendToLearners(const Learn& learn) {
    ServerSet told;
    for (const Learner& learner : world_.learners)
        told.insert(learner.server);
    if (dials.multi) {
        for (const Proposer& proposer : world_.proposers) {
            const bool own = proposer.number == learn.proposal.ballot.proposer;
            if (!own) told.insert(proposer.server);
        }
    }
    for (ServerId server : told)
        send(server, learn);
}
// [tell-learners]

// [back-off]
// Two proposers can keep outbidding each other for ever. One that waits for a
// random time before it tries again, longer each time, lets the other finish
// (2.4). One that hears nothing at all tries again as well.
void Outbox::startRetry(Proposer& proposer, bool afterNack) {
    if (!dials.backoff) return;
    const std::uint32_t doublings = std::min(proposer.attempts, 6U);
    const Duration least{10'000LL << doublings};
    const Duration patience = afterNack ? Duration{0} : Duration{100'000};
    restart(proposer.retry, {patience + least, patience + 2 * least});
    if (!afterNack) return;
    say(events.retryScheduled,
        "{proposer} will try again after a random time between {least} and "
        "{most}. It waits longer each time (2.4).",
        proposer, least, 2 * least);
}
// [back-off]

}  // namespace lockstep::paxos
