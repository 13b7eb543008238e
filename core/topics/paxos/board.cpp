// SPDX-License-Identifier: GPL-3.0-or-later
#include "paxos/board.h"

#include <algorithm>
#include <set>

#include "paxos/reconfiguration.h"
#include "paxos/text.h"

namespace lockstep::paxos {
namespace {

// Each proposer's recent ballots, and any others that the acceptors have seen.
std::vector<Ballot> boardBallots(const World& world, Slot slot) {
    const auto recent = static_cast<Round>(maxBoardColumns(world));
    std::set<Ballot> ballots;
    for (const Proposer& proposer : world.proposers) {
        const Round last =
            std::max({proposer.tried, proposer.ballot.round, 1U});
        for (Round round = last; round > 0 && last - round <= recent; --round)
            ballots.insert({round, proposer.number});
    }
    for (const Count& count : world.ghosts.votes[slot])
        ballots.insert(count.ballot);
    for (const Acceptor& acceptor : world.acceptors)
        if (acceptor.promised.round > 0) ballots.insert(acceptor.promised);
    return {ballots.begin(), ballots.end()};
}

// An acceptor that ignores its promises can vote in any ballot.
BoardColumn columnWithoutVotes(const World& world, const Ballot& ballot) {
    BoardColumn column{ballot};
    for (const Acceptor& acceptor : world.acceptors) {
        const bool isClosed = world.below(ballot, acceptor.promised) &&
                              !world.has(Flaw::acceptsBelowPromise);
        column.cells.push_back(
            {isClosed ? BoardCell::State::closed : BoardCell::State::empty});
    }
    return column;
}

BoardColumn ballotColumn(const World& world, Slot slot, const Ballot& ballot) {
    BoardColumn column = columnWithoutVotes(world, ballot);
    for (const auto& packet : world.cluster.packets) {
        const auto* accept = std::get_if<Accept>(&packet.body);
        if (accept && accept->proposal.slot == slot &&
            accept->proposal.ballot == ballot)
            column.value = accept->proposal.value;
    }
    for (const Count& count : world.ghosts.votes[slot]) {
        if (count.ballot != ballot) continue;
        for (const ServerId voter : count.acceptors)
            column.cells[world.acceptorOn(voter)->number] = {
                BoardCell::State::vote, count.value};
        column.value = count.value;
        column.votes = std::max(column.votes, count.acceptors.size());
        if (count.acceptors.size() >= world.quorum2())
            column.chosen.push_back(count.value);
    }
    const ServerSet members = membersOf(world, slot);
    const auto mayVote = [&](const Acceptor& one) {
        return column.cells[one.number].state != BoardCell::State::closed &&
               (members.empty() || members.contains(one.server));
    };
    column.canWin =
        std::count_if(world.acceptors.begin(), world.acceptors.end(),
                      mayVote) >= world.quorum2();
    return column;
}

BoardColumn mergedColumn(const World& world, Slot slot, const Ballot& last) {
    BoardColumn column = columnWithoutVotes(world, last);
    column.isMerged = true;
    for (const Acceptor& acceptor : world.acceptors) {
        const Vote& vote = acceptor.accepted[slot];
        if (!vote.none() && vote.ballot <= last)
            column.cells[acceptor.number] = {BoardCell::State::vote,
                                             vote.value};
    }
    const auto addChosen = [&](const Ballot& ballot, Symbol value) {
        if (ballot <= last && std::ranges::count(column.chosen, value) == 0)
            column.chosen.push_back(value);
    };
    const Tally& tally = world.ghosts.observer.tallies[slot];
    if (!tally.chosen.none())
        addChosen(tally.chosen.ballot, tally.chosen.value);
    for (const Count& count : world.ghosts.votes[slot])
        if (count.acceptors.size() >= world.quorum2())
            addChosen(count.ballot, count.value);
    return column;
}

}  // namespace

std::size_t Board::columnOf(const Ballot& ballot) const {
    const auto found =
        std::ranges::lower_bound(columns, ballot, {}, &BoardColumn::ballot);
    return std::min(static_cast<std::size_t>(found - columns.begin()),
                    columns.size() - 1);
}

std::size_t Board::columnOf(const Proposer& proposer) const {
    return columnOf(Ballot{std::max(proposer.tried, 1U), proposer.number});
}

Vote Board::lastVote(std::size_t row, const Ballot& ballot) const {
    Vote last;
    for (const BoardColumn& column : columns) {
        const BoardCell& cell = column.cells[row];
        if (column.ballot < ballot && cell.state == BoardCell::State::vote)
            last = {column.ballot, cell.value};
    }
    return last;
}

std::size_t maxBoardColumns(const World& world) {
    return std::max<std::size_t>(4, world.proposers.size() + 1);
}

Board boardOf(const World& world, Slot slot) {
    const std::vector<Ballot> ballots = boardBallots(world, slot);
    const std::size_t most = maxBoardColumns(world);
    std::size_t merged = ballots.size() > most ? ballots.size() - most + 1 : 0;
    if (const auto& kept = world.ghosts.votes[slot];
        kept.size() == VoteHistory::capacity)
        while (merged < ballots.size() && ballots[merged] <= kept[0].ballot)
            ++merged;
    Board board{slot, {}};
    if (merged > 0)
        board.columns.push_back(mergedColumn(world, slot, ballots[merged - 1]));
    for (std::size_t i = merged; i < ballots.size(); ++i)
        board.columns.push_back(ballotColumn(world, slot, ballots[i]));
    return board;
}

std::optional<std::uint64_t> ballotNumber(const World& world,
                                          const Ballot& ballot) {
    if (ballot.round == 0 || world.has(Flaw::idFirstBallots)) return {};
    // With this flaw, the ballots of one round are equal.
    if (world.has(Flaw::sharedBallots)) return ballot.round;
    return std::uint64_t{ballot.round - 1} * world.proposers.size() +
           ballot.proposer + 1;
}

std::string plainBallot(const World& world, const Ballot& ballot) {
    const auto number = ballotNumber(world, ballot);
    return number ? std::to_string(*number) : ballotLabel(world, ballot);
}

}  // namespace lockstep::paxos
