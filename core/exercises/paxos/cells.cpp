// SPDX-License-Identifier: GPL-3.0-or-later
// Exercises that are answered on the board, from the model that draws it.
#include <algorithm>
#include <map>

#include "exercises/paxos/parts.h"
#include "paxos/board.h"

namespace lockstep::exercises::paxos {
namespace {

using protocol::Board;
using protocol::BoardColumn;
using protocol::plainBallot;
using CellState = protocol::BoardCell::State;

// The board at the question, and the same columns after the outcome.
struct Boards {
    Snapshot snapshot;
    Board asked;
    Board outcome;
};

std::optional<Boards> boardsOf(const Request& request, std::string& error) {
    const auto& world = request.run.world().as<World>();
    if (world.dials.multi)
        return fail(error, "this exercise is for one decision; turn multi off");
    Boards boards{worldAtQuestion(request), {}, {}};
    boards.asked = boardOf(boards.snapshot->as<World>(), 1);
    const Board after = boardOf(world, 1);
    for (const BoardColumn& column : boards.asked.columns) {
        const BoardColumn& same = after.columns[after.columnOf(column.ballot)];
        if (column.isMerged || same.isMerged || same.ballot != column.ballot)
            return fail(error,
                        "the board has merged its oldest columns; ask about a "
                        "run with fewer ballots");
        boards.outcome.columns.push_back(same);
    }
    return boards;
}

Sheet sheetOnBoard(std::string note) {
    Sheet sheet;
    sheet.layout = Sheet::Layout::anchors;
    sheet.rows = sheet.columns = {""};
    sheet.note = std::move(note);
    return sheet;
}

void explainWith(Sheet& sheet, const std::vector<Explanation>& explanations) {
    for (std::size_t i = 0; i < explanations.size(); ++i)
        sheet.items[i].reason = explanations[i].text;
    sheet.explain = [explanations](std::size_t item, const Values&) {
        return explanations[item];
    };
}

std::string promisesNote(const World& world) {
    std::map<Ballot, ServerSet> promisers;
    for (const Acceptor& acceptor : world.acceptors)
        if (!acceptor.promised.none())
            promisers[acceptor.promised].insert(acceptor.server);
    if (promisers.empty()) return "No acceptor has promised a ballot so far.";
    std::vector<std::string> groups;
    groups.reserve(promisers.size());
    for (const auto& [ballot, servers] : promisers)
        groups.push_back("ballot " + plainBallot(world, ballot) + " (" +
                         acceptorNames(world, servers) + ')');
    return "Promised so far: " + text::join(groups, ", ") + '.';
}

Explanation explainCell(const World& world, const Acceptor& acceptor,
                        const BoardColumn& column) {
    const auto say = [&](const char* title, const char* format) {
        return Explanation{
            title,
            text::message(
                format, {{"name", acceptorName(world, acceptor.server)},
                         {"ballot", plainBallot(world, column.ballot)},
                         {"promised", plainBallot(world, acceptor.promised)}})};
    };
    const CellState state = column.cells[acceptor.number].state;
    if (state == CellState::vote)
        return say("This cell gets a vote",
                   "{name} votes in ballot {ballot}, and no later promise can "
                   "take that vote back.");
    if (state == CellState::closed &&
        acceptor.accepted[1].ballot == acceptor.promised)
        return say("A vote also closes lower ballots",
                   "{name} has voted in ballot {promised}, so it can no longer "
                   "vote in ballot {ballot}.");
    if (state == CellState::closed)
        return say("A promise closes every lower ballot",
                   "{name} has promised ballot {promised}, so it can no longer "
                   "vote in ballot {ballot}.");
    if (acceptor.promised.none())
        return say("Only its own promise binds an acceptor",
                   "{name} holds no promise, so it can still vote in any "
                   "ballot.");
    if (!world.below(acceptor.promised, column.ballot))
        return say("A promise leaves its own ballot open",
                   "{name} has promised ballot {promised}, which rules out "
                   "only the ballots below it.");
    return say("A promise leaves higher ballots open",
               "{name} has promised only ballot {promised}, so it can still "
               "vote in ballot {ballot}.");
}

Explanation explainColumn(const World& world, const BoardColumn& column) {
    const auto open = std::ranges::count(column.cells, CellState::empty,
                                         &protocol::BoardCell::state);
    Explanation result{"Too many cells are closed",
                       "Even if every open cell in ballot {ballot} gets a "
                       "vote, it stays below the {quorum} that it needs."};
    if (!column.chosen.empty()) {
        result = {"A chosen value stays chosen",
                  "Ballot {ballot} already has the {quorum} that it needs, and "
                  "no promise can take a vote back."};
    } else if (column.canWin) {
        result = {"Open cells can still get votes",
                  "Ballot {ballot} can still reach {quorum}. Only a closed "
                  "cell rules out a vote; a crash or a higher ballot does "
                  "not."};
    }
    result.text = text::message(
        result.text, {{"ballot", plainBallot(world, column.ballot)},
                      {"quorum", text::count(world.quorum2(), "vote")}});
    result.lines = {{"Votes", std::to_string(column.votes)},
                    {"Open cells", std::to_string(open), true},
                    {"Quorum", std::to_string(world.quorum2())}};
    return result;
}

// What a proposer's quorum tells it.
struct Heard {
    std::string proposer;
    std::string wish;
    std::vector<Explanation::Line> lines = {};
    Values values = {};
};

Explanation explainProposal(const Heard& heard, const std::string& picked) {
    Explanation result{"Compare the ballots",
                       "{name} must follow the vote in the highest ballot that "
                       "it hears of, however many votes the others have."};
    if (heard.values.empty()) {
        result = {"No vote is reported",
                  "{name} knows only what its promises report. A vote outside "
                  "its quorum does not constrain it."};
    } else if (std::ranges::count(heard.values, picked) == 0) {
        result = picked == heard.wish
                     ? Explanation{"A reported value may be chosen",
                                   "{name} cannot rule that out, so it must "
                                   "give up its own value."}
                     : Explanation{"That vote is not reported",
                                   "You can see the whole board, but {name} "
                                   "hears only each last vote in its quorum."};
    }
    result.text = text::message(result.text, {{"name", heard.proposer}});
    result.lines = heard.lines;
    return result;
}

// Returns the vote that the proposer has to follow, if any.
Vote hearQuorum(Heard& heard, const World& world, const Board& board,
                const Proposer& proposer) {
    Vote highest;
    for (const ServerId server : proposer.promises) {
        const Vote vote =
            board.lastVote(world.acceptorOn(server)->number, proposer.ballot);
        std::string report = "no vote";
        if (!vote.none()) {
            report = heard.values.emplace_back(valueText(world, vote.value)) +
                     " in ballot " + plainBallot(world, vote.ballot);
            if (highest.ballot < vote.ballot) highest = vote;
        }
        heard.lines.push_back(
            {acceptorName(world, server) + " reports", report});
    }
    return highest;
}

}  // namespace

std::optional<Sheet> buildClosed(const Request& request, std::string& error) {
    const auto boards = boardsOf(request, error);
    if (!boards) return {};
    const auto& world = request.run.world().as<World>();
    if (world.has(protocol::Flaw::acceptsBelowPromise))
        return fail(error, "no cell closes; turn accepts-below-promise off");
    Sheet sheet = sheetOnBoard(promisesNote(boards->snapshot->as<World>()));
    std::vector<Explanation> explanations;
    for (const Acceptor& acceptor : world.acceptors) {
        const std::string row = textOf(world, acceptor);
        const std::string name = acceptorName(world, acceptor.server);
        for (std::size_t i = 0; i < boards->asked.columns.size(); ++i) {
            const auto& asked = boards->asked.columns[i].cells[acceptor.number];
            if (asked.state == CellState::vote) continue;
            const BoardColumn& column = boards->outcome.columns[i];
            const bool isClosed =
                column.cells[acceptor.number].state == CellState::closed;
            Item& item = addCell(
                sheet, 0, text::join(Values{row, std::to_string(i + 1)}, "-"),
                name + " in ballot " + plainBallot(world, column.ballot),
                isClosed ? "yes" : "no");
            item.anchor = "vote/" + row + '/' + ballotText(column.ballot);
            explanations.push_back(explainCell(world, acceptor, column));
        }
    }
    explainWith(sheet, explanations);
    return sheet;
}

std::optional<Sheet> buildPossible(const Request& request, std::string& error) {
    const auto boards = boardsOf(request, error);
    if (!boards) return {};
    const auto& world = request.run.world().as<World>();
    Sheet sheet = sheetOnBoard(
        text::message("A ballot needs {quorum}, which it may already have.",
                      {{"quorum", text::count(world.quorum2(), "vote")}}));
    std::vector<Explanation> explanations;
    for (const BoardColumn& column : boards->outcome.columns) {
        addCell(sheet, 0, "ballot" + std::to_string(sheet.items.size() + 1),
                "ballot " + plainBallot(world, column.ballot),
                column.canWin ? "yes" : "no")
            .anchor = "verdict/" + ballotText(column.ballot);
        explanations.push_back(explainColumn(world, column));
    }
    explainWith(sheet, explanations);
    return sheet;
}

std::optional<Sheet> buildProposal(const Request& request, std::string& error) {
    const auto& world = request.run.world().as<World>();
    const Proposer* proposer = world.proposerOn(serverIn(request));
    if (!proposer) return fail(error, "name one proposer, as in 'proposal P2'");
    const auto boards = boardsOf(request, error);
    if (!boards) return {};
    const Proposer& was =
        boards->snapshot->as<World>().proposers[proposer->number];
    if (proposer->phase < Phase::accepting || proposer->wish == Symbol::none ||
        (was.phase >= Phase::accepting && was.ballot == proposer->ballot))
        return fail(error,
                    "give the proposer a value, and let it get its promises in "
                    "the outcome");
    Heard heard{world.setup->label(textOf(world, *proposer)),
                valueText(world, proposer->wish)};
    const Vote highest = hearQuorum(heard, world, boards->asked, *proposer);
    if (proposer->value != (highest.none() ? proposer->wish : highest.value))
        return fail(error,
                    "the board does not explain this proposal; turn off the "
                    "flaw, or ask after the last vote");
    Sheet sheet = sheetOnBoard(
        text::message("{name} wants {value}. Its promises come from: {quorum}.",
                      {{"name", heard.proposer},
                       {"value", heard.wish},
                       {"quorum", acceptorNames(world, proposer->promises)}}));
    Item& item = addCell(sheet, 0, "value", heard.proposer + "'s proposal",
                         valueText(world, proposer->value));
    item.anchor = world.setup->name(proposer->server);
    item.reason = explainProposal(heard, item.answer).text;
    addOption(item.options, heard.wish);
    for (const BoardColumn& column : boards->asked.columns)
        for (const protocol::BoardCell& cell : column.cells)
            if (cell.state == CellState::vote)
                addOption(item.options, valueText(world, cell.value));
    if (item.options.size() < 2)
        return fail(error, "let an acceptor vote for another value first");
    sheet.explain = [heard](std::size_t at, const Values& values) {
        return explainProposal(heard, values[at]);
    };
    return sheet;
}

}  // namespace lockstep::exercises::paxos
