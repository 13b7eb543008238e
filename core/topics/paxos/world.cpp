// SPDX-License-Identifier: GPL-3.0-or-later
#include "paxos/world.h"

#include <algorithm>

namespace lockstep::paxos {

void VoteHistory::add(const Proposal& proposal, ServerId acceptor) {
    Counts counts = slots_[proposal.slot];
    auto at = std::find_if(counts.begin(), counts.end(), [&](const Count& one) {
        return one.ballot > proposal.ballot ||
               Vote{one.ballot, one.value} == proposal.vote();
    });
    if (at == counts.end() || at->ballot != proposal.ballot) {
        const auto index = at - counts.begin();
        counts.push_back({proposal.ballot, proposal.value, {}});
        at = counts.begin() + index;
        std::rotate(at, counts.end() - 1, counts.end());
    }
    at->acceptors.insert(acceptor);
    if (counts.size() > capacity) counts.erase(counts.begin());
    slots_.set(proposal.slot, counts);
}

void World::noteUsed(const Ballot& ballot) {
    if (ballot == lostBallot) return;
    Proposer& proposer = proposerOf(ballot);
    proposer.tried = std::max(proposer.tried, ballot.round);
    proposer.seen = std::max(proposer.seen, ballot.round);
}

int World::correctQuorum1() const {
    const int count = memberCount();
    return dials.quorum1 == 0 ? count / 2 + 1 : dials.quorum1;
}

int World::quorum1() const {
    if (has(Flaw::waitsForAll)) return memberCount();
    return correctQuorum1();
}

// The two quorums overlap by at least one acceptor.
int World::correctQuorum2() const {
    const int count = memberCount();
    const int asked = dials.quorum2 == 0 ? count / 2 + 1 : dials.quorum2;
    return std::max(asked, count - quorum1() + 1);
}

// With the flaw, the acceptors outside a phase 1 quorum are enough.
int World::quorum2() const {
    if (!has(Flaw::disjointQuorums)) return correctQuorum2();
    const int count = memberCount();
    const int asked = dials.quorum2 == 0 ? count / 2 + 1 : dials.quorum2;
    return std::max(1, std::min(asked, count - quorum1()));
}

SmallVector<Symbol, 1> World::chosenIn(Slot slot) const {
    const Tally& tally = ghosts.observer.tallies[slot];
    SmallVector<Symbol, 1> values;
    if (tally.chosen.none()) return values;
    values.push_back(tally.chosen.value);
    for (const Count& count : tally.counts) {
        if (count.acceptors.size() >= quorum2()) {
            values.push_back(count.value);
        }
    }
    return values;
}

}  // namespace lockstep::paxos
