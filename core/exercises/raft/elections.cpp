// SPDX-License-Identifier: GPL-3.0-or-later
// Exercises about votes, terms and roles.
#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "exercises/checking.h"
#include "exercises/raft/tables.h"
#include "raft/election.h"
#include "raft/membership.h"

namespace lockstep::exercises::raft {
namespace {

std::string lastEntryText(Term term, Index index) {
    return text::message("term {term}, index {index}",
                         {{"term", term}, {"index", index}});
}

// Long logs lose their first entries, which do not affect an election.
bool showLogEnds(Table& table, const std::vector<const Log*>& logs,
                 const char* heading, std::string& error) {
    constexpr Index width = 7;
    Index shortest = logs[0]->lastIndex();
    Index longest = 0;
    for (const Log* log : logs) {
        shortest = std::min(shortest, log->lastIndex());
        longest = std::max(longest, log->lastIndex());
    }
    const Index first =
        std::min(std::max(shortest, 1U), std::max(longest, width) - width + 1);
    if (!table.setIndexes(first, longest, error)) return false;
    table.sheet.columns.emplace_back(heading);
    return true;
}

void addServerMark(Table& table, const Setup& setup, ServerId id, bool isMarked,
                   Explanation explanation) {
    table
        .addBlank(table.sheet.columns.size() - 1, setup.name(id),
                  setup.label(id), isMarked ? "yes" : "no",
                  std::move(explanation))
        .text = setup.label(id);
}

Explanation explainVote(const ServerStep& step, const World& world) {
    const RequestVote& request = *step.input<RequestVote>();
    const Server& voter = step.before;
    if (request.term < voter.currentTerm)
        return {
            "Compare the current terms",
            "A server rejects any request from a term earlier than its own."};
    if (request.term > step.after.currentTerm)
        return {"This server still trusts its leader",
                "With these settings, a server that has recently heard from a "
                "leader ignores vote requests."};
    if (request.term == voter.currentTerm && voter.votedFor)
        return {
            "One vote per term",
            "A server that has voted in this term can only repeat that vote."};
    Explanation result{
        "Compare the last terms first",
        "The log that ends in the later term is more up to date, regardless of "
        "length.",
        {{"Candidate's last entry",
          lastEntryText(request.lastLogTerm, request.lastLogIndex)},
         {"Voter's last entry",
          lastEntryText(voter.log.lastTerm(), voter.log.lastIndex()), true}}};
    if (world.has(protocol::Flaw::grantsStaleLog) ||
        world.has(protocol::Flaw::longestLogWins)) {
        result.title = "This voter has a flaw";
        result.text =
            "Apply the broken rule, rather than the election restriction.";
    } else if (request.lastLogTerm == voter.log.lastTerm()) {
        result.title = "With equal last terms, length decides";
        result.text =
            "The candidate's log must be at least as long as the voter's.";
    }
    return result;
}

// Asks every running server for its vote in a new term.
void addElectableRow(Table& table, World world, const Server& candidate) {
    const Setup& setup = *world.setup;
    const Log& log = candidate.log;
    const bool isUp = world.up(candidate.id);
    table.addLogRow(setup.label(candidate.id) + (isUp ? "" : " (down)"), log);
    if (!isUp || !mayStand(candidate)) return;
    const RequestVote request{protocol::Raft::era(world) + 1, log.lastIndex(),
                              log.lastTerm(), false, true};
    ServerSet votes;
    std::vector<std::string> refusals;
    for (const ServerId id : candidate.configuration.voters()) {
        if (!world.up(id)) continue;
        protocol::Outbox out(world, id, {});
        receive(world.server(id), request, candidate.id, out);
        if (world.server(id).votedFor == candidate.id) {
            votes.insert(id);
        } else {
            refusals.push_back(setup.label(id));
        }
    }
    const bool wins = protocol::Outbox(world, candidate.id, {})
                          .isQuorum(candidate.configuration, votes) ||
                      world.has(protocol::Flaw::countsNoVotes);
    addServerMark(
        table, setup, candidate.id, wins,
        {wins ? "A candidate does not need every vote"
              : "Count the servers that would refuse",
         "A candidate gets its own vote and that of every running server whose "
         "log is not more up to date. Compare last terms, then lengths.",
         {{"Its last entry", lastEntryText(log.lastTerm(), log.lastIndex())},
          {"More up to date",
           refusals.empty() ? "none" : text::join(refusals, ", "), true},
          {"Votes needed",
           std::to_string(world.quorum(candidate.configuration.members()))}}});
}

// The last few inputs that can have affected a server's term, vote or role.
std::vector<Explanation::Line> electionInputs(const Request& request,
                                              ServerId id) {
    std::vector<Explanation::Line> lines;
    for (const ServerStep& step : stepsAt(request, id)) {
        const bool changes =
            step.before.currentTerm != step.after.currentTerm ||
            step.before.role != step.after.role ||
            step.before.votedFor != step.after.votedFor;
        const auto* vote = step.input<VoteReply>();
        if (!changes && !vote && !step.input<RequestVote>()) continue;
        std::string label = step.title();
        if (vote) label = vote->granted ? "Vote" : "Denial";
        if (step.message)
            label += " from " + request.run.setup().label(step.sender);
        if (lines.size() == 4) lines.erase(lines.begin());
        lines.push_back(
            {label, "in term " + std::to_string(step.inputTerm()), changes});
    }
    if (lines.empty())
        lines.push_back({"Timeouts and higher terms seen", "none", true});
    return lines;
}

void addStateRow(Table& table, const Request& request, const Server& node) {
    const Setup& setup = request.run.setup();
    const std::string label = setup.label(node.id);
    const auto inputs = electionInputs(request, node.id);
    table.sheet.rows.push_back(label);
    const auto add = [&](std::size_t column, const char* suffix,
                         const std::string& answer, const char* title,
                         const char* text) -> Item& {
        return table.addBlank(column, setup.name(node.id) + suffix,
                              label + "'s " + table.sheet.columns[column],
                              answer, {title, text, inputs});
    };
    add(0, ".term", std::to_string(node.currentTerm),
        "Trace the messages that this server receives",
        "A server increments its term when it starts an election, and adopts a "
        "higher term from any message, even one that it rejects.")
        .format = Item::Format::number;
    Item& vote =
        add(1, ".voted", voteOf(node, setup), "Each term has its own vote",
            "A new term clears the vote. A candidate votes for itself, and a "
            "follower for the first candidate whose log is at least as up to "
            "date as its own.");
    for (const Server& other : finalWorld(request).servers)
        vote.options.push_back({setup.label(other.id)});
    vote.options.push_back({"none"});
    Item& role =
        add(2, ".role", roleName(node.role), "Check what changes a role",
            "A timeout makes a candidate, and votes from a majority of the "
            "whole cluster make a leader. A server steps down when it hears of "
            "a higher term or of its own term's leader.");
    role.options = {{"follower"}, {"candidate"}, {"leader"}};
    if (finalWorld(request).dials.preVote ||
        node.role == protocol::Role::precandidate)
        role.options.push_back({"precandidate"});
}

// The server as it was in its last election.
Server lastCandidacy(const Request& request, ServerId id) {
    Server node = finalWorld(request).server(id);
    if (node.role == protocol::Role::candidate) return node;
    for (const ServerStep& step : stepsAt(request, id))
        if (step.before.role == protocol::Role::candidate) node = step.before;
    return node;
}

}  // namespace

std::optional<Sheet> buildVotes(const Request& request, std::string& error) {
    const auto id = serverArgument(request, 0, error);
    if (!id) return {};
    const World& world = finalWorld(request);
    const Setup& setup = *world.setup;
    const Server candidate = lastCandidacy(request, *id);
    std::vector<ServerStep> votes;
    for (const Server& voter : world.servers) {
        for (const ServerStep& step : stepsAt(request, voter.id)) {
            const auto* asked = step.input<RequestVote>();
            if (!asked || asked->preVote || step.sender != *id ||
                asked->term != candidate.currentTerm)
                continue;
            votes.push_back(step);
            break;
        }
    }
    if (votes.empty()) {
        error =
            "no RequestVote from this server arrives; deliver its requests in "
            "the outcome";
        return {};
    }
    std::vector<const Log*> logs{&candidate.log};
    for (const ServerStep& step : votes)
        logs.push_back(&step.before.log);
    Table table;
    if (!showLogEnds(table, logs, "Vote", error)) return {};
    table.addLogRow(setup.label(*id) + " (candidate)", candidate.log);
    table.sheet.note = text::message(
        "Each cell is an entry's term. The election is for term {term}.",
        {{"term", candidate.currentTerm}});
    for (const ServerStep& step : votes) {
        const Server& voter = step.before;
        table.addLogRow(
            text::message(
                voter.currentTerm == candidate.currentTerm && voter.votedFor
                    ? "{server} (term {term}, voted for {vote})"
                    : "{server} (term {term})",
                {{"server", setup.label(voter.id)},
                 {"term", voter.currentTerm},
                 {"vote", voteOf(voter, setup)}}),
            voter.log);
        addServerMark(table, setup, voter.id,
                      step.after.votedFor == id &&
                          step.after.currentTerm == candidate.currentTerm,
                      explainVote(step, world));
    }
    return table.finish();
}

std::optional<Sheet> buildElectable(const Request& request,
                                    std::string& error) {
    const World& world = finalWorld(request);
    std::vector<const Log*> logs;
    for (const Server& node : world.servers)
        logs.push_back(&node.log);
    Table table;
    if (!showLogEnds(table, logs, "Can win", error)) return {};
    for (const Server& node : world.servers)
        addElectableRow(table, world, node);
    table.sheet.note =
        "Each cell is an entry's term. Assume a new term in which all running "
        "servers can communicate.";
    return table.finish();
}

std::optional<Sheet> buildStates(const Request& request, std::string& error) {
    const World& world = finalWorld(request);
    Table table;
    table.sheet.columns = {"currentTerm", "votedFor", "role"};
    table.sheet.showsDiagram = true;
    ServerSet listed;
    std::vector<std::string> votes;
    const auto add = [&](ServerId id) {
        if (!world.up(id) || listed.contains(id)) return;
        addStateRow(table, request, world.server(id));
        const auto steps = stepsAt(request, id);
        const Server& before =
            steps.empty() ? world.server(id) : steps[0].before;
        if (before.votedFor)
            votes.push_back(world.setup->label(id) + " had voted for " +
                            (*before.votedFor == id
                                 ? "itself"
                                 : voteOf(before, *world.setup)));
        listed.insert(id);
    };
    for (std::size_t at = 0; at < request.arguments.size(); ++at) {
        const auto id = serverArgument(request, at, error);
        if (!id) return {};
        add(*id);
    }
    if (request.arguments.empty())
        for (const Server& node : world.servers)
            add(node.id);
    // The diagram does not show earlier votes.
    if (!votes.empty() && request.start < request.run.step())
        table.sheet.note = "Before these events, " + text::list(votes) + '.';
    // A wrong term spreads to the servers that share it.
    table.sheet.follows = [answers = solutionOf(table.sheet)](
                              std::size_t item, const Values& values) {
        for (std::size_t other = 0; item % 3 == 0 && other < item; other += 3)
            if (answers[other] == answers[item] &&
                values[other] == values[item])
                return true;
        return false;
    };
    return table.finish();
}

}  // namespace lockstep::exercises::raft
