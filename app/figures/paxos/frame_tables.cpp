// SPDX-License-Identifier: GPL-3.0-or-later
// The state of acceptors, proposers and slots, as plain tables and as quorums.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "figures/kit/quorums.h"
#include "figures/kit/table.h"
#include "figures/paxos/frames.h"
#include "kernel/label.h"

namespace lockstep::figures::paxos {
namespace {

// An Extent measures text at size::label.
double inCell(double width) { return width * size::small / size::label + 1; }

FrameTable::Row roleRow(const protocol::World& world, const char* kind, const std::string& name,
                        ServerId server) {
    return {{kind, name},
            world.setup->label(name),
            {},
            world.up(server) ? LegendItem() : crashedBadge(),
            {"server", world.setup->name(server)}};
}

LogGrid slotsShown(const protocol::World& world, const Extent& extent) {
    constexpr protocol::Slot minSlots = 3;
    constexpr protocol::Slot maxSlots = 8;
    const auto reserved = static_cast<protocol::Slot>(extent.slots);
    LogGrid shown;
    shown.columns = world.dials.multi ? std::clamp(reserved, minSlots, maxSlots) : 1;
    shown.showEnd(reserved, lastSlot(world));
    return shown;
}

void declareAcceptorAnswers(Mark& cell) {
    const std::string_view fact = cell.id.name(1) == "promised" ? promisedFact : acceptedFact;
    cell.description = revealing(fact, cell.description.text, "A hidden value.");
    for (Part& one : cell.parts)
        one.reveals = fact;
    cell.add("blank", cell.parts.front().shape, stroked(Ink::line, 0.8)).standsInFor = fact;
}

}  // namespace

FrameTable acceptorTable(const protocol::World& world, const Extent& extent) {
    const double suffix =
        world.dials.multi
            ? cellTextWidth(" in slot " + std::string(text::decimal(extent.slots, 0).size(), '0'))
            : inCell(extent.ballotWidth) + cellTextWidth(" ()");
    FrameTable table{.columns = {{"promised", inCell(extent.ballotWidth)},
                                 {"accepted", inCell(extent.valueWidth) + suffix}},
                     .hasBadges = true,
                     .decorateCell = declareAcceptorAnswers};
    for (const protocol::Acceptor& acceptor : world.acceptors) {
        const std::string name = protocol::textOf(world, acceptor);
        const protocol::Slot slot = std::max<protocol::Slot>(1, acceptor.accepted.last());
        const protocol::Vote& vote = acceptor.accepted[slot];
        const std::string accepted =
            world.dials.multi && !vote.none()
                ? fmt::format("{} in slot {}", valueWords(world, vote.value), slot)
                : voteWords(world, vote);
        table.rows.push_back(roleRow(world, "acceptors", name, acceptor.server));
        table.rows.back().cells = {
            {{"cell", name, "promised"},
             ballotLabel(world, acceptor.promised),
             inkOf(world, acceptor.promised)},
            {{"cell", name, "accepted"}, accepted, inkOf(world, vote.ballot)}};
    }
    return table;
}

FrameTable phaseTable(const protocol::World& world, const Extent& extent,
                      const std::vector<Attempt>& attempts) {
    FrameTable table{.columns = {{"ballot", inCell(extent.ballotWidth)},
                                 {"promises"},
                                 {"value", inCell(extent.valueWidth)},
                                 {"acceptances"}},
                     .hasBadges = true};
    for (const protocol::Proposer& proposer : world.proposers) {
        const std::string name = protocol::textOf(world, proposer);
        FrameTable::Row& row =
            table.rows.emplace_back(roleRow(world, "phases", name, proposer.server));
        for (const Rung rung : {Rung::prepare, Rung::promise, Rung::accept, Rung::accepted})
            row.cells.push_back({{"cell", name, phaseName(rung)}});
        const auto latest = std::find_if(
            attempts.rbegin(), attempts.rend(),
            [&](const Attempt& one) { return one.ballot.proposer == proposer.number; });
        if (latest == attempts.rend()) continue;
        row.cells[0].text = ballotLabel(world, latest->ballot);
        row.cells[1].text = outOf(world, Reply::promise, latest->promises).text;
        if (latest->has(Rung::accept)) {
            row.cells[2].text = valueWords(world, latest->value);
            row.cells[3].text = outOf(world, Reply::acceptance, latest->accepts).text;
        }
        for (FrameTable::Cell& cell : row.cells) {
            cell.ink = inkOf(world, latest->ballot);
            if (latest->abandoned) cell.dash = Dash::dashed;
        }
        if (latest->abandoned) table.legend = {cellLegend("abandoned", Dash::dashed)};
    }
    return table;
}

FrameTable chosenTable(const protocol::World& world, const Extent& extent) {
    const bool isLog = world.dials.multi;
    const LogGrid shown = slotsShown(world, extent);
    FrameTable table{.corner = isLog ? "slot" : "", .rows = {{"observer", "Chosen"}}};
    // A flaw can get two values chosen.
    const double width = isLog ? std::max(inCell(extent.valueWidth), extent.cellWidth - 12)
                               : 2 * inCell(extent.valueWidth) + cellTextWidth(" and ");
    for (protocol::Slot slot = shown.first; slot <= shown.end(); ++slot) {
        table.columns.push_back({isLog ? std::to_string(slot) : "", width});
        std::vector<std::string> values;
        for (const Symbol value : world.chosenIn(slot))
            values.push_back(valueWords(world, value));
        FrameTable::Cell cell{{"cell", "observer", slot}, "none", Ink::muted};
        if (!values.empty()) {
            cell.text = text::join(values, isLog ? ", " : " and ");
            cell.ink = values.size() > 1 ? Ink::no : Ink::leader;
        }
        table.rows.front().cells.push_back(std::move(cell));
    }
    if (extent.slots > shown.columns)
        table.footer = shown.first > 1 ? shown.omittedText() : "All slots are shown.";
    return table;
}

FrameTable slotTable(const protocol::World& world, const Extent& extent) {
    const LogGrid shown = slotsShown(world, extent);
    FrameTable table = chosenTable(world, extent);
    table.hasBadges = true;
    table.legend = {{"An acceptor's entry shows its value and ballot."}};
    for (FrameTable::Column& column : table.columns)
        column.width += inCell(extent.ballotWidth);
    for (const protocol::Acceptor& acceptor : world.acceptors) {
        const std::string name = protocol::textOf(world, acceptor);
        FrameTable::Row row = roleRow(world, "slots", name, acceptor.server);
        for (protocol::Slot slot = shown.first; slot <= shown.end(); ++slot) {
            const protocol::Vote& vote = acceptor.accepted[slot];
            row.cells.push_back({{"cell", name, slot}, "", inkOf(world, vote.ballot)});
            if (vote.none()) continue;
            row.cells.back().text = valueWords(world, vote.value);
            row.cells.back().detail = ballotLabel(world, vote.ballot);
        }
        table.rows.insert(table.rows.end() - 1, std::move(row));
    }
    if (world.dials.alpha != 0) {
        FrameTable::Row row{{"slots", "members"}, "Members"};
        for (protocol::Slot slot = shown.first; slot <= shown.end(); ++slot) {
            const ServerSet members = membersOf(world, slot);
            row.cells.push_back({{"cell", "members", slot},
                                 members.empty()
                                     ? "unknown"
                                     : labelNames(joinAcceptors(world, members), *world.setup),
                                 Ink::follower});
        }
        table.rows.push_back(std::move(row));
    }
    for (const protocol::Learner& learner : world.learners) {
        const std::string name = protocol::textOf(world, learner);
        FrameTable::Row& row =
            table.rows.emplace_back(roleRow(world, "slots", name, learner.server));
        for (protocol::Slot slot = shown.first; slot <= shown.end(); ++slot) {
            const Symbol value = learner.learned(slot);
            row.cells.push_back({{"cell", name, slot},
                                 value == Symbol::none ? "" : valueWords(world, value),
                                 Ink::leader});
        }
    }
    return table;
}

namespace {

std::string acceptedTitle(const protocol::World& world, const protocol::Vote& vote) {
    return "Accepted " + valueWords(world, vote.value) + " in " + ballotLabel(world, vote.ballot);
}

// Two quorums that chose different values. They come from the messages, because an acceptor in
// both has overwritten its first vote.
std::optional<Quorums> conflictingQuorums(const protocol::World& world,
                                          const std::vector<Attempt>& attempts) {
    const auto isVote = [](const Leg& leg) {
        return leg.delivery != Delivery::absent && !leg.refused;
    };
    std::map<protocol::Slot, const Attempt*> firstInSlot;
    for (const Attempt& attempt : attempts) {
        const std::vector<Leg>& replies = attempt.of(Rung::accepted);
        if (world.chosenIn(std::max<protocol::Slot>(1, attempt.slot)).size() < 2 ||
            attempt.value == Symbol::none ||
            std::count_if(replies.begin(), replies.end(), isVote) < world.quorum2())
            continue;
        const Attempt& first = *firstInSlot.emplace(attempt.slot, &attempt).first->second;
        if (first.value == attempt.value) continue;
        Quorums quorums{{},
                        acceptedTitle(world, {first.ballot, first.value}),
                        acceptedTitle(world, {attempt.ballot, attempt.value}),
                        acceptedFact};
        for (const protocol::Acceptor& acceptor : world.acceptors)
            quorums.members.push_back({world.setup->name(acceptor.server),
                                       roleLabel(world, acceptor),
                                       isVote(first.of(Rung::accepted)[acceptor.number]),
                                       isVote(replies[acceptor.number])});
        return quorums;
    }
    return std::nullopt;
}

}  // namespace

Panel ballotQuorumsPanel(const protocol::World& world, const std::vector<Attempt>& attempts,
                         const ViewState& view) {
    if (auto conflict = conflictingQuorums(world, attempts))
        return quorumsPanel(std::move(*conflict), view);
    const protocol::Slot slot = std::max<protocol::Slot>(1, lastSlot(world));
    protocol::Ballot promised;
    protocol::Vote vote;
    for (const protocol::Acceptor& acceptor : world.acceptors) {
        if (world.below(promised, acceptor.promised)) promised = acceptor.promised;
        if (world.below(vote.ballot, acceptor.accepted[slot].ballot))
            vote = acceptor.accepted[slot];
    }
    Quorums quorums{{}, "No value is accepted", "No ballot is promised", acceptedFact};
    if (!vote.none()) quorums.firstTitle = acceptedTitle(world, vote);
    if (!promised.none()) quorums.secondTitle = "Promised " + ballotLabel(world, promised);
    for (const protocol::Acceptor& acceptor : world.acceptors)
        quorums.members.push_back({world.setup->name(acceptor.server), roleLabel(world, acceptor),
                                   !vote.none() && acceptor.accepted[slot] == vote,
                                   !promised.none() && acceptor.promised == promised});
    return quorumsPanel(std::move(quorums), view);
}

}  // namespace lockstep::figures::paxos
