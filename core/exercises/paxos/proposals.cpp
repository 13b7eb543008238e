// SPDX-License-Identifier: GPL-3.0-or-later
// Exercises about which value is proposed or chosen, and by which acceptors.
#include "exercises/paxos/parts.h"
#include "kernel/label.h"
#include "paxos/board.h"
#include "paxos/outbox.h"

namespace lockstep::exercises::paxos {
namespace {

constexpr Slot maxRows = 10;

using VoteText = std::string (*)(const World&, const Vote&);

// What a proposer has been told about one slot.
struct Selection {
    std::vector<std::pair<ServerId, Vote>> reports;
    VoteText textOfVote = voteText;
    bool isLearned = false;
    bool isGap = false;
};

Explanation explainSelection(const World& world, const Selection& selection,
                             const std::string& picked) {
    if (selection.isLearned)
        return {"This slot is already decided",
                "The leader has learned this command, so it has no reason to "
                "propose here."};
    if (selection.isGap)
        return {"This slot is a gap",
                "No value is reported here, but a later slot is in use. The "
                "leader fills gaps before it places any new command."};
    if (selection.reports.empty())
        return {"No value is reported",
                world.dials.multi
                    ? "After the last slot in use, each waiting command takes "
                      "one slot, in order. The remaining slots stay unused."
                    : "The proposer sees only these promises. A value on an "
                      "acceptor outside its quorum does not constrain it."};
    if (!world.dials.multi && (world.has(protocol::Flaw::ignoresPromises) ||
                               world.has(protocol::Flaw::mostReportsWin)))
        return {"Apply the flaw",
                "This proposer does not compare the reported ballots."};
    Explanation result{"A reported value may be chosen",
                       "The proposer cannot rule that out, so it must use one "
                       "of the values in these promises."};
    int matches = 0;
    for (const auto& [acceptor, vote] : selection.reports) {
        const bool isPicked = valueText(world, vote.value) == picked;
        matches += isPicked ? 1 : 0;
        result.lines.push_back(
            {acceptorName(world, acceptor) +
                 (isPicked ? " reports (your pick)" : " reports"),
             selection.textOfVote(world, vote), isPicked});
    }
    if (matches == 0) return result;
    result.title =
        matches > 1 ? "Reports are not votes" : "Compare the ballots";
    result.text = text::message(
        "You picked {value}, but another report has a higher ballot. Only the "
        "highest ballot counts.",
        {{"value", picked}});
    return result;
}

// Requires one selection and one blank for each row.
void finishSelections(Sheet& sheet, const Snapshot& snapshot,
                      const std::vector<Selection>& selections,
                      const std::vector<Option>& options) {
    std::vector<Selection> byItem;
    for (Item& item : sheet.items) {
        byItem.push_back(selections[item.row]);
        if (item.isGiven) continue;
        item.options = options;
        const Explanation rule =
            explainSelection(snapshot->as<World>(), byItem.back(), "");
        item.reason = rule.lines.empty()
                          ? rule.text
                          : "The report with the highest ballot decides.";
    }
    sheet.explain = [snapshot, byItem](std::size_t item, const Values& values) {
        return explainSelection(snapshot->as<World>(), byItem[item],
                                values[item]);
    };
}

// Lets a real proposer collect these acceptors' promises.
Symbol proposedWith(World world, ServerSet quorum, Symbol own) {
    Proposer& proposer = world.proposers[0];
    protocol::Outbox out(world, proposer.server, {});
    propose(proposer, own, out);
    for (const ServerId server : quorum) {
        Promise promise{proposer.ballot, {}};
        const Vote vote = world.acceptorOn(server)->accepted[1];
        if (!vote.none())
            promise.accepted.push_back({1, vote.ballot, vote.value});
        receive(proposer, promise, server, out);
    }
    return proposer.value;
}

void addAcceptorColumns(Sheet& sheet, const World& world, const char* last) {
    for (const Acceptor& acceptor : world.acceptors)
        sheet.columns.push_back(acceptorName(world, acceptor.server));
    sheet.columns.emplace_back(last);
}

// The promises that made the proposer the leader, in order.
std::vector<Arrival> winningPromises(const Request& request, ServerId server) {
    std::vector<Arrival> promises;
    for (const Arrival& arrival : arrivalsIn(request)) {
        if (arrival.at != server || !arrival.message<Promise>()) continue;
        const Proposer& was = *arrival.was().proposerOn(server);
        const Proposer& now = *arrival.now().proposerOn(server);
        if (was.promises.empty()) promises.clear();
        if (was.promises == now.promises) continue;
        promises.push_back(arrival);
        if (static_cast<int>(promises.size()) == arrival.now().quorum1())
            return promises;
    }
    return {};
}

// Plays the step again without message loss, to see every Accept.
protocol::Slots<Vote> proposalsAfter(const Arrival& arrival) {
    World world = arrival.was();
    world.cluster.dials.loss = 0;
    protocol::Paxos::receive(world, *arrival.packet(), {});
    protocol::Slots<Vote> proposals;
    for (const Envelope& packet : world.cluster.packets) {
        const auto* accept = std::get_if<Accept>(&packet.body);
        if (accept && packet.id >= arrival.was().cluster.nextMessage)
            proposals.set(accept->proposal.slot, accept->proposal.vote());
    }
    return proposals;
}

Vote reportIn(const Promise& promise, Slot slot) {
    for (const protocol::Proposal& report : promise.accepted)
        if (report.slot == slot) return report.vote();
    return {};
}

// A free slot gets the first waiting command that the student has not placed.
bool followsInLog(Values waiting, std::size_t width, std::size_t item,
                  const Values& values) {
    for (std::size_t at = width - 1; at < item; at += width) {
        const auto placed =
            std::find(waiting.begin(), waiting.end(), values[at]);
        if (placed != waiting.end()) waiting.erase(placed);
    }
    return values[item] == (waiting.empty() ? "none" : waiting[0]);
}

std::string membersText(const World& world, Slot slot) {
    const ServerSet members = membersOf(world, slot);
    return members.empty()
               ? "unknown"
               : labelNames(joinAcceptors(world, members), *world.setup);
}

// Whether the student's earlier values and this one all fit another α. Each row
// has the command and then the blank.
bool fitsOtherAlpha(World world, std::size_t item, const Values& values) {
    const int alpha = world.dials.alpha;
    world.dials.alpha = 1;
    for (int delay = 0; delay <= alpha + 1; ++delay) {
        bool fits = true;
        for (std::size_t at = 1; at <= item; at += 2) {
            const int slot = static_cast<int>(at / 2) + 2 - delay;
            fits &= values[at] ==
                    membersText(world, static_cast<Slot>(std::max(slot, 1)));
        }
        if (fits) return true;
    }
    return false;
}

// The most acceptors that hold one proposal, and the most that hold one value.
std::pair<int, int> countMatches(const World& world, Slot slot) {
    int sameVote = 0;
    int sameValue = 0;
    for (const Acceptor& acceptor : world.acceptors) {
        const Vote& vote = acceptor.accepted[slot];
        if (vote.none()) continue;
        int votes = 0;
        int values = 0;
        for (const Acceptor& other : world.acceptors) {
            votes += other.accepted[slot] == vote ? 1 : 0;
            values += other.accepted[slot].value == vote.value ? 1 : 0;
        }
        sameVote = std::max(sameVote, votes);
        sameValue = std::max(sameValue, values);
    }
    return {sameVote, sameValue};
}

Sheet startLog(const World& world, const std::vector<Arrival>& promises,
               const Values& waiting, bool hasLearned) {
    Sheet sheet;
    sheet.note = "Waiting commands: " +
                 (waiting.empty() ? "none" : text::join(waiting, ", ")) + '.';
    for (const Arrival& promise : promises)
        sheet.columns.push_back(acceptorName(world, promise.packet()->from) +
                                " reports");
    if (hasLearned) sheet.columns.emplace_back("Learned");
    sheet.columns.emplace_back("Proposes");
    return sheet;
}

Selection addReports(Sheet& sheet, const std::vector<Arrival>& promises,
                     Slot slot, std::vector<Option>& options) {
    const World& world = promises[0].was();
    Selection selection;
    std::size_t column = 0;
    for (const Arrival& promise : promises) {
        const Vote vote = reportIn(*promise.message<Promise>(), slot);
        addGiven(sheet, column++, voteText(world, vote));
        addOption(options, valueText(world, vote.value));
        if (!vote.none())
            selection.reports.emplace_back(promise.packet()->from, vote);
    }
    return selection;
}

// "x in 3", as a promise reports it on the board.
std::string boardVoteText(const World& world, const Vote& vote) {
    if (vote.none()) return "none";
    return valueText(world, vote.value) + " in " +
           protocol::plainBallot(world, vote.ballot);
}

std::vector<ServerSet> quorumsAskedFor(const Request& request,
                                       const World& world) {
    std::vector<ServerSet> quorums;
    for (std::size_t i = 1; i < request.arguments.size(); ++i)
        quorums.push_back(readAcceptors(request.arguments[i], world));
    return quorums.empty() ? quorumsOf(world, world.quorum1()) : quorums;
}

std::optional<Sheet> valuesSheet(const Request& request, VoteText textOfVote,
                                 std::string& error) {
    const Snapshot snapshot = worldAtQuestion(request);
    const auto& world = snapshot->as<World>();
    if (world.dials.multi)
        return fail(error, "this exercise is for one decision; turn multi off");
    if (request.arguments.empty())
        return fail(error, "give the proposer's own value, as in 'values z'");
    const Symbol own = world.setup->symbols.intern(request.arguments[0]);
    const std::vector<ServerSet> quorums = quorumsAskedFor(request, world);
    Sheet sheet;
    sheet.corner = "Promises from";
    addAcceptorColumns(sheet, world, "Proposes");
    sheet.note = text::message(
        "Each quorum is a separate case. The proposer's own value is {value}.",
        {{"value", valueText(world, own)}});
    std::vector<Option> options{{valueText(world, own)}};
    std::vector<Selection> selections;
    for (const ServerSet quorum : quorums) {
        if (quorum.size() != world.quorum1() || quorums.size() > maxRows ||
            std::count(quorums.begin(), quorums.end(), quorum) > 1)
            return fail(error,
                        "list up to 10 different phase 1 quorums, as in "
                        "'values z A1+A2 A2+A3'");
        sheet.rows.push_back(acceptorNames(world, quorum));
        Selection& selection =
            selections.emplace_back(Selection{{}, textOfVote});
        for (const ServerId server : quorum) {
            const Acceptor& acceptor = *world.acceptorOn(server);
            const Vote& vote = acceptor.accepted[1];
            addGiven(sheet, acceptor.number, textOfVote(world, vote));
            if (vote.none()) continue;
            selection.reports.emplace_back(server, vote);
            addOption(options, valueText(world, vote.value));
        }
        addCell(sheet, world.acceptors.size(), joinAcceptors(world, quorum),
                "the value with " + sheet.rows.back(),
                valueText(world, proposedWith(world, quorum, own)))
            .phrase = "the value for quorum {" + sheet.rows.back() + '}';
    }
    if (options.size() < 2)
        return fail(error,
                    "there is only one value; let an acceptor accept another "
                    "one first");
    finishSelections(sheet, snapshot, selections, options);
    return sheet;
}

}  // namespace

std::optional<Sheet> buildValues(const Request& request, std::string& error) {
    return valuesSheet(request, voteText, error);
}

std::optional<Sheet> buildBoardValues(const Request& request,
                                      std::string& error) {
    return valuesSheet(request, boardVoteText, error);
}

std::optional<Sheet> buildChosen(const Request& request, std::string& error) {
    const auto& world = request.run.world().as<World>();
    const Slot last = world.ghosts.observer.tallies.last();
    if (!world.dials.multi || last == 0)
        return fail(
            error, "there is no log; turn multi on and get a command accepted");
    Sheet sheet;
    addAcceptorColumns(sheet, world, "Chosen?");
    sheet.note =
        text::message("Each cell is an accepted proposal. A quorum is {count}.",
                      {{"count", text::count(world.quorum2(), "acceptor")}});
    std::vector<Explanation> explanations;
    for (Slot slot = last - std::min(last, maxRows) + 1; slot <= last; ++slot) {
        const std::string number = std::to_string(slot);
        sheet.rows.push_back("Slot " + number);
        for (const Acceptor& acceptor : world.acceptors)
            addGiven(sheet, acceptor.number,
                     voteText(world, acceptor.accepted[slot]));
        const auto [sameVote, sameValue] = countMatches(world, slot);
        const bool isChosen = !world.chosenIn(slot).empty();
        if (isChosen && sameVote < world.quorum2())
            return fail(error,
                        "a chosen proposal has been overwritten, so the table "
                        "cannot show the answer; ask at another moment");
        Explanation why{"Count the matching proposals",
                        isChosen
                            ? "One quorum in one ballot is enough. The other "
                              "acceptors and the earlier slots do not matter."
                            : "A high ballot is not enough. A quorum must "
                              "accept the same proposal."};
        if (!isChosen && sameValue >= world.quorum2())
            why = {"Different ballots do not add up",
                   "Enough acceptors hold this command, but they did not "
                   "accept it in the same ballot."};
        why.lines = {
            {"Same command and ballot", std::to_string(sameVote), true},
            {"Quorum", std::to_string(world.quorum2())}};
        Item& item = addCell(sheet, world.acceptors.size(), "slot" + number,
                             "slot " + number, isChosen ? "yes" : "no");
        item.text = sheet.rows.back();
        item.reason = why.text;
        explanations.resize(sheet.items.size(), why);
    }
    sheet.explain = [explanations](std::size_t item, const Values&) {
        return explanations[item];
    };
    return sheet;
}

std::optional<Sheet> buildLog(const Request& request, std::string& error) {
    const auto& world = request.run.world().as<World>();
    const ServerId server = serverIn(request);
    if (!world.proposerOn(server))
        return fail(error, "name one proposer, as in 'log P2'");
    if (!world.dials.multi || world.dials.alpha != 0)
        return fail(error, "this exercise needs multi on and alpha off");
    const std::vector<Arrival> promises = winningPromises(request, server);
    if (promises.empty())
        return fail(error,
                    "the proposer does not become the leader; deliver a quorum "
                    "of promises in the outcome");
    const Proposer& leader = *promises.back().now().proposerOn(server);
    const auto proposals = proposalsAfter(promises.back());
    std::vector<Option> options{{"no-op"}, {"none"}};
    Values waiting;
    for (const protocol::Wish& wish : leader.wishes)
        addOption(options, waiting.emplace_back(valueText(world, wish.value)));
    const Slot first = leader.known.executed + 1;
    const Slot used = lastUsedSlot(leader);
    const Slot last = used + static_cast<Slot>(waiting.size()) + 1;
    if (last >= first + maxRows)
        return fail(error,
                    "more than 10 slots are open; let the proposer learn more "
                    "of the log first");
    const bool hasLearned = leader.known.tallies.last() >= first;
    Sheet sheet = startLog(world, promises, waiting, hasLearned);
    std::vector<Selection> selections;
    for (Slot slot = first; slot <= last; ++slot) {
        const std::string number = std::to_string(slot);
        sheet.rows.push_back("Slot " + number);
        Selection& selection =
            selections.emplace_back(addReports(sheet, promises, slot, options));
        std::size_t column = promises.size();
        if (hasLearned)
            addGiven(sheet, column++,
                     valueText(world, leader.known.learned(slot)));
        selection.isLearned = leader.known.learned(slot) != Symbol::none;
        selection.isGap = selection.reports.empty() && slot < used;
        addCell(sheet, column, "slot" + number, "slot " + number,
                valueText(world, proposals[slot].value));
    }
    finishSelections(sheet, promises.back().after, selections, options);
    sheet.follows = [waiting, first, used, width = sheet.columns.size()](
                        std::size_t item, const Values& values) {
        return first + item / width > used &&
               followsInLog(waiting, width, item, values);
    };
    return sheet;
}

std::optional<Sheet> buildMembers(const Request& request, std::string& error) {
    const Snapshot snapshot = request.run.world().clone();
    const auto& world = snapshot->as<World>();
    const protocol::Learner& log = world.ghosts.observer;
    const Slot alpha = world.dials.alpha;
    // A fixed number of rows hides where the known members end.
    const Slot last = std::max<Slot>(8, log.executed + alpha + 1);
    if (alpha == 0 || last > 2 * maxRows)
        return fail(
            error, "set alpha, and keep the log and its window below 20 slots");
    Sheet sheet;
    sheet.columns = {"Chosen", "Members"};
    sheet.note =
        text::message("α = {alpha}. The first configuration is {members}.",
                      {{"alpha", alpha}, {"members", membersText(world, 1)}});
    std::vector<Option> options{{membersText(world, 1)}, {"unknown"}};
    for (Slot slot = 1; slot <= last; ++slot) {
        const ServerSet named = configurationIn(world, log.learned(slot));
        if (!named.empty())
            addOption(options,
                      labelNames(joinAcceptors(world, named), *world.setup));
    }
    Values reasons;
    for (Slot slot = 1; slot <= last; ++slot) {
        const std::string number = std::to_string(slot);
        sheet.rows.push_back("Slot " + number);
        addGiven(sheet, 0, valueText(world, log.learned(slot)));
        Item& item = addCell(sheet, 1, "slot" + number, "slot " + number,
                             membersText(world, slot));
        item.options = options;
        item.reason = reasons.emplace_back(text::message(
            slot <= alpha ? "Even a change in slot 1 takes effect only in slot "
                            "1 + {alpha}."
            : slot > log.executed + alpha
                ? "Slot {slot} depends on every command through slot {slot} − "
                  "{alpha} = {source}, and one of them is not chosen yet."
                : "Slot {slot} uses the latest configuration as of slot {slot} "
                  "− {alpha} = {source}. Later commands do not affect it.",
            {{"slot", slot}, {"alpha", alpha}, {"source", slot - alpha}}));
    }
    sheet.explain = [reasons](std::size_t item, const Values&) {
        return Explanation{"Look α slots back", reasons[item / 2]};
    };
    sheet.follows = [snapshot](std::size_t item, const Values& values) {
        return fitsOtherAlpha(snapshot->as<World>(), item, values);
    };
    return sheet;
}

}  // namespace lockstep::exercises::paxos
