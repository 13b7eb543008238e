// SPDX-License-Identifier: GPL-3.0-or-later
#include "exercises/paxos/parts.h"

#include "kernel/label.h"

namespace lockstep::exercises::paxos {
namespace {

template <auto roles>
std::vector<std::string> suggestRoles(const Request& request) {
    const auto& world = request.run.world().as<World>();
    std::vector<std::string> names;
    for (const auto& role : world.*roles)
        names.push_back(textOf(world, role));
    return names;
}

std::vector<std::string> suggestValue(const Request&) { return {"w"}; }

}  // namespace

const Envelope* Arrival::packet() const {
    return action.verb == Verb::deliver ? was().cluster.find(action.n)
                                        : nullptr;
}

std::vector<Arrival> arrivalsIn(const Request& request) {
    constexpr Step maxSteps = 500;
    const Timeline& run = request.run;
    const Step start = request.start == run.step() ? 0 : request.start;
    std::vector<Arrival> arrivals;
    if (run.step() == start || run.step() > start + maxSteps) return arrivals;
    run.visitSteps(
        start + 1, run.step(),
        [&](Step step, const AnyWorld& before, const AnyWorld& after,
            const Events&) {
            const Action action = run.actionAt(step);
            ServerId at = action.a;
            if (action.verb == Verb::deliver) {
                const Envelope& packet =
                    *before.as<World>().cluster.find(action.n);
                at = packet.to;
                if (!before.up(at) || !before.reaches(packet.from, at)) return;
            } else if (action.verb != Verb::restart &&
                       action.verb !=
                           topicAction(protocol::PaxosVerb::propose).verb &&
                       action.verb !=
                           topicAction(protocol::PaxosVerb::prepare).verb) {
                return;
            }
            arrivals.push_back({at, action, before.clone(), after.clone()});
        });
    return arrivals;
}

Snapshot worldAtQuestion(const Request& request) {
    Snapshot snapshot = request.run.world().clone();
    if (request.start < request.run.step()) {
        request.run.visitSteps(
            request.start + 1, request.start + 1,
            [&](Step, const AnyWorld& before, const AnyWorld&, const Events&) {
                snapshot = before.clone();
            });
    }
    return snapshot;
}

ServerId serverIn(const Request& request) {
    constexpr ServerId nobody{UINT16_MAX};
    if (request.arguments.size() != 1) return nobody;
    return request.run.setup().find(request.arguments[0]).value_or(nobody);
}

std::vector<ServerSet> quorumsOf(const World& world, int size) {
    std::vector<ServerSet> quorums;
    for (std::uint64_t bits = 1; bits >> world.acceptors.size() == 0; ++bits) {
        const ServerSet set(bits << world.acceptors[0].server.index);
        if (set.size() == size) quorums.push_back(set);
    }
    return quorums;
}

std::string acceptorName(const World& world, ServerId server) {
    return world.setup->label(textOf(world, server));
}

std::string acceptorNames(const World& world, ServerSet servers) {
    std::vector<std::string> names;
    for (const ServerId server : servers)
        names.push_back(acceptorName(world, server));
    return names.empty() ? "none" : text::join(names, ", ");
}

std::string valueText(const World& world, Symbol value) {
    if (value == Symbol::none) return "none";
    if (value == world.noop && world.dials.multi) return "no-op";
    return labelNames(world.setup->symbols.text(value), *world.setup);
}

std::string voteText(const World& world, const Vote& vote) {
    if (vote.none()) return "none";
    return valueText(world, vote.value) + " (" +
           ballotLabel(world, vote.ballot) + ')';
}

std::string compareWithPromise(const World& world, const Ballot& ballot,
                               const Ballot& promised) {
    const bool isLower = world.below(ballot, promised);
    const char* format = "{ballot} is {order} than the promise, {promised}.";
    if (promised.none()) {
        format = "No ballot has been promised yet.";
    } else if (!isLower && !world.below(promised, ballot)) {
        format = "{ballot} equals the promise, so it is not lower.";
    } else if (ballot.round == promised.round) {
        format =
            "The rounds are equal, so the ID decides: {ballot} is {order} than "
            "{promised}.";
    }
    return text::message(format, {{"ballot", ballotLabel(world, ballot)},
                                  {"order", isLower ? "lower" : "higher"},
                                  {"promised", ballotLabel(world, promised)}});
}

Item& addCell(Sheet& sheet, std::size_t column, std::string id,
              std::string label, std::string answer) {
    sheet.items.push_back({std::move(id), std::move(label), std::move(answer),
                           sheet.rows.size() - 1, column});
    Item& item = sheet.items.back();
    item.phrase = item.label;
    return item;
}

Item& addGiven(Sheet& sheet, std::size_t column, std::string value) {
    Item& item = addCell(
        sheet, column, "given" + std::to_string(sheet.items.size()),
        sheet.rows.back() + ", " + sheet.columns[column], std::move(value));
    item.isGiven = true;
    item.text = item.answer;
    return item;
}

void addOption(std::vector<Option>& options, const std::string& value) {
    auto at = options.begin();
    while (at != options.end() && at->value < value)
        ++at;
    if (at == options.end() || at->value != value)
        options.insert(at, Option{value});
}

std::nullopt_t fail(std::string& error, const char* message) {
    error = message;
    return std::nullopt;
}

void addTo(Registry& registry) {
    static constexpr Exercise all[] = {
        {"paxos", "trace", "ACCEPTOR",
         "Fill in the acceptor's state after each event.", false, buildTrace,
         suggestRoles<&World::acceptors>},
        {"paxos", "granted", "",
         "Mark every request that is answered with Promise or Accepted.", true,
         buildGranted},
        {"paxos", "values", "VALUE [A1+A2 ...]",
         "Fill in the value that the proposer must propose with each quorum.",
         false, buildValues, suggestValue},
        {"paxos", "board-values", "VALUE [A1+A2 ...]",
         "Fill in the value that the proposer must propose with each quorum.",
         false, buildBoardValues},
        {"paxos", "chosen", "", "Mark every slot in which a command is chosen.",
         true, buildChosen},
        {"paxos", "log", "PROPOSER",
         "Fill in what the new leader proposes in each slot.", false, buildLog,
         suggestRoles<&World::proposers>},
        {"paxos", "members", "", "Fill in the acceptors that decide each slot.",
         false, buildMembers},
        {"paxos", "closed", "", "Mark every cell that is closed.", true,
         buildClosed},
        {"paxos", "possible", "",
         "Mark every ballot that can still choose a value.", true,
         buildPossible},
        {"paxos", "proposal", "PROPOSER",
         "Fill in the value that the proposer must propose.", false,
         buildProposal, suggestRoles<&World::proposers>},
        {"paxos", "node", "SERVER",
         "Decide using only the message and your own state.", false, buildNode},
    };
    for (const Exercise& exercise : all)
        registry.exercises.push_back(exercise);
    addRoles(registry);
}

}  // namespace lockstep::exercises::paxos
