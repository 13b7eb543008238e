// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/paxos/board_model.h"

#include <algorithm>
#include <set>

#include "paxos/reconfiguration.h"
#include "paxos/text.h"

namespace lockstep::figures::paxos {
namespace {

// Each proposer's recent ballots, and any others that the acceptors have seen.
std::vector<protocol::Ballot> boardBallots(const protocol::World& world, protocol::Slot slot) {
    const auto recent = static_cast<protocol::Round>(maxBoardColumns(world));
    std::set<protocol::Ballot> ballots;
    for (const protocol::Proposer& proposer : world.proposers) {
        const protocol::Round last = std::max({proposer.tried, proposer.ballot.round, 1U});
        for (protocol::Round round = last; round > 0 && last - round <= recent; --round)
            ballots.insert({round, proposer.number});
    }
    for (const protocol::Count& count : world.ghosts.votes[slot])
        ballots.insert(count.ballot);
    for (const protocol::Acceptor& acceptor : world.acceptors)
        if (acceptor.promised.round > 0) ballots.insert(acceptor.promised);
    return {ballots.begin(), ballots.end()};
}

// An acceptor that ignores its promises can vote in any ballot.
BoardColumn columnWithoutVotes(const protocol::World& world, const protocol::Ballot& ballot) {
    BoardColumn column{ballot};
    for (const protocol::Acceptor& acceptor : world.acceptors) {
        const bool isClosed = world.below(ballot, acceptor.promised) &&
                              !world.has(protocol::Flaw::acceptsBelowPromise);
        column.cells.push_back({isClosed ? BoardCell::State::closed : BoardCell::State::empty});
    }
    return column;
}

BoardColumn ballotColumn(const protocol::World& world, protocol::Slot slot,
                         const protocol::Ballot& ballot) {
    BoardColumn column = columnWithoutVotes(world, ballot);
    for (const auto& packet : world.cluster.packets) {
        const auto* accept = std::get_if<protocol::Accept>(&packet.body);
        if (accept && accept->proposal.slot == slot && accept->proposal.ballot == ballot)
            column.value = accept->proposal.value;
    }
    for (const protocol::Count& count : world.ghosts.votes[slot]) {
        if (count.ballot != ballot) continue;
        for (const ServerId voter : count.acceptors)
            column.cells[world.acceptorOn(voter)->number] = {BoardCell::State::vote, count.value};
        column.value = count.value;
        column.votes = std::max(column.votes, count.acceptors.size());
        if (count.acceptors.size() >= world.quorum2()) column.chosen.push_back(count.value);
    }
    const ServerSet members = membersOf(world, slot);
    const auto mayVote = [&](const protocol::Acceptor& one) {
        return column.cells[one.number].state != BoardCell::State::closed &&
               (members.empty() || members.contains(one.server));
    };
    column.canWin =
        std::count_if(world.acceptors.begin(), world.acceptors.end(), mayVote) >= world.quorum2();
    return column;
}

BoardColumn mergedColumn(const protocol::World& world, protocol::Slot slot,
                         const protocol::Ballot& last) {
    BoardColumn column = columnWithoutVotes(world, last);
    column.isMerged = true;
    for (const protocol::Acceptor& acceptor : world.acceptors) {
        const protocol::Vote& vote = acceptor.accepted[slot];
        if (!vote.none() && vote.ballot <= last)
            column.cells[acceptor.number] = {BoardCell::State::vote, vote.value};
    }
    const auto addChosen = [&](const protocol::Ballot& ballot, Symbol value) {
        if (ballot <= last && std::ranges::count(column.chosen, value) == 0)
            column.chosen.push_back(value);
    };
    const protocol::Tally& tally = world.ghosts.observer.tallies[slot];
    if (!tally.chosen.none()) addChosen(tally.chosen.ballot, tally.chosen.value);
    for (const protocol::Count& count : world.ghosts.votes[slot])
        if (count.acceptors.size() >= world.quorum2()) addChosen(count.ballot, count.value);
    return column;
}

}  // namespace

std::size_t Board::columnOf(const protocol::Ballot& ballot) const {
    const auto found = std::ranges::lower_bound(columns, ballot, {}, &BoardColumn::ballot);
    return std::min(static_cast<std::size_t>(found - columns.begin()), columns.size() - 1);
}

std::size_t Board::columnOf(const protocol::Proposer& proposer) const {
    return columnOf(protocol::Ballot{std::max(proposer.tried, 1U), proposer.number});
}

std::size_t maxBoardColumns(const protocol::World& world) {
    return std::max<std::size_t>(4, world.proposers.size() + 1);
}

Board boardOf(const protocol::World& world, protocol::Slot slot) {
    const std::vector<protocol::Ballot> ballots = boardBallots(world, slot);
    const std::size_t most = maxBoardColumns(world);
    std::size_t merged = ballots.size() > most ? ballots.size() - most + 1 : 0;
    if (const auto& kept = world.ghosts.votes[slot]; kept.size() == protocol::VoteHistory::capacity)
        while (merged < ballots.size() && ballots[merged] <= kept[0].ballot)
            ++merged;
    Board board{slot, {}};
    if (merged > 0) board.columns.push_back(mergedColumn(world, slot, ballots[merged - 1]));
    for (std::size_t i = merged; i < ballots.size(); ++i)
        board.columns.push_back(ballotColumn(world, slot, ballots[i]));
    return board;
}

std::string plainBallot(const protocol::World& world, const protocol::Ballot& ballot) {
    // No numbering has the order of ballots that are compared by proposer first.
    if (ballot.round == 0 || world.has(protocol::Flaw::idFirstBallots))
        return ballotLabel(world, ballot);
    if (world.has(protocol::Flaw::sharedBallots)) return std::to_string(ballot.round);
    return std::to_string(std::uint64_t{ballot.round - 1} * world.proposers.size() +
                          ballot.proposer + 1);
}

}  // namespace lockstep::figures::paxos
