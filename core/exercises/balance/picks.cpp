// SPDX-License-Identifier: GPL-3.0-or-later
// Tables with a column for each request or client.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "balance/events.h"
#include "base/text.h"
#include "exercises/balance/routing.h"
#include "exercises/runs.h"

namespace lockstep::exercises::balance {
namespace {

constexpr std::size_t maxRequests = 24;

struct Arrival {
    Routing routing;
    std::vector<TimedAction> earlier;        // since the previous request
    std::string changes;                     // what those actions did
    std::vector<std::int64_t> numbers = {};  // by server, after the pick
    std::size_t item = 0;  // of the pick; the numbers' items follow it
};

struct Trace {
    std::unique_ptr<AnyWorld> start;
    std::vector<Arrival> arrivals;
};

std::int64_t numberOf(const World& world, ServerId id) {
    const core::Server& server = world.server(id);
    return keepsScores(world.settings.policy) ? server.currentWeight
                                              : server.conns;
}

// Requests from `first` on are named by number, which hides their servers.
void listChanges(const World& before, const World& after, const Action& action,
                 std::uint32_t first, std::vector<std::string>& changes) {
    const bool ends = is(action, BalanceVerb::finish) ||
                      is(action, BalanceVerb::fail) ||
                      is(action, BalanceVerb::abandon);
    if (ends) {
        const auto slot = requests::slotOf(before.requests, action.n, action.m);
        const char* verb =
            is(action, BalanceVerb::finish) ? "finishes" : "fails";
        changes.push_back(
            action.n >= first
                ? fmt::format("#{} {}", action.n, verb)
                : fmt::format("{} {} one",
                              before.setup->label(before.requests[slot].server),
                              verb));
    }
    if (is(action, BalanceVerb::refresh))
        changes.emplace_back("counts refresh");
    for (const ServerId id : serversOf(after)) {
        const std::string name = after.setup->label(id);
        if (id.index >= before.servers.size()) break;
        if (before.up(id) != after.up(id))
            changes.push_back(name + (after.up(id) ? " restarts" : " crashes"));
        if (isAvailable(before, id) != isAvailable(after, id))
            changes.push_back(name +
                              (isAvailable(after, id) ? " joins" : " leaves"));
        if (before.server(id).weight != after.server(id).weight)
            changes.push_back(
                fmt::format("{} weight {}", name, after.server(id).weight));
    }
}

// Replays the steps after `start`, with bursts split into single requests.
Trace readTrace(const Timeline& run, Step start) {
    Trace trace;
    const auto copy = copyRun(run, start);
    if (!copy) return trace;
    trace.start = copy->world().clone();
    const auto current = trace.start->clone();
    const auto& world = current->as<World>();
    const std::uint32_t first = world.asked + 1;
    std::vector<TimedAction> earlier;
    std::vector<std::string> changes;
    for (Step step = start + 1; step <= run.step(); ++step) {
        TimedAction timed = run.recordedOn(run.branch(), step);
        const bool isBurst = is(timed.action, BalanceVerb::burst);
        std::uint32_t count = isBurst ? timed.action.n : 1;
        if (isBurst)
            timed.action =
                topicAction(BalanceVerb::request, fieldOf(Symbol::none));
        const World previous = world;
        current->setNow(timed.time);
        listChanges(previous, world, {}, first, changes);
        while (count-- > 0) {
            if (trace.arrivals.size() > maxRequests) return trace;
            const auto before = current->clone();
            Events events;
            current->play(timed.action, &events);
            if (world.asked == before->as<World>().asked) {
                earlier.push_back(timed);
                listChanges(before->as<World>(), world, timed.action, first,
                            changes);
                continue;
            }
            Symbol key = is(timed.action, BalanceVerb::request)
                             ? symbolOf(timed.action.n)
                             : Symbol::none;
            for (const Event& event : events)
                if (event.kind == &core::events.picked)
                    key = event.symbol("client");
            trace.arrivals.push_back(
                {{*before, key},
                 std::exchange(earlier, {}),
                 text::join(std::exchange(changes, {}), ", ")});
            for (const ServerId id : serversOf(world))
                trace.arrivals.back().numbers.push_back(numberOf(world, id));
        }
    }
    return trace;
}

const char* findProblem(const Trace& trace) {
    if (trace.arrivals.empty() || trace.arrivals.size() > maxRequests)
        return "follow the question with a do block that sends from 1 to 24 "
               "requests";
    const World& first = trace.arrivals[0].routing.world;
    const Policy policy = first.settings.policy;
    const bool measures =
        policy == Policy::ewma || policy == Policy::dynamicWeightedRoundRobin;
    for (const Arrival& arrival : trace.arrivals) {
        const World& world = arrival.routing.world;
        if (world.settings != first.settings || world.flaws != first.flaws)
            return "a setting changes between the requests; change it before "
                   "the question";
        if (world.servers.size() != first.servers.size())
            return "a server is added between the requests; add it before the "
                   "question, and use down and up instead";
        if (!textOf(policy).rule || world.settings.slowStart ||
            (measures &&
             (world.cluster.now > Time{} || world.finished > first.finished)))
            return "these picks cannot be worked out by hand; avoid random, "
                   "maglev and slow start, "
                   "and set latencies with 'given'";
    }
    return "";
}

// Replays the run with the student's picks and numbers, up to one item.
bool followsInTrace(const Trace& trace, bool hasNumbers, std::size_t item,
                    const Values& values) {
    const auto current = trace.start->clone();
    // The student's numbers are written into this private copy.
    auto& world = const_cast<World&>(current->as<World>());
    Symbols& symbols = world.setup->symbols;
    for (const Arrival& arrival : trace.arrivals) {
        for (const TimedAction& timed : arrival.earlier) {
            current->setNow(timed.time);
            if (current->refusal(timed.action).empty())
                current->play(timed.action, nullptr);
        }
        current->setNow(arrival.routing.world.cluster.now);
        if (item == arrival.item)
            return values[item] ==
                   Routing(*current, arrival.routing.key).answer();
        const auto pick = findLabel(world, values[arrival.item]);
        if (!pick && values[arrival.item] != "none") return false;
        const Symbol input = symbols.intern("request");
        const Symbol to =
            symbols.intern("to=" + (pick ? world.setup->name(*pick) : "none"));
        current->play(
            topicAction(BalanceVerb::decide, fieldOf(input), fieldOf(to)),
            nullptr);
        if (!hasNumbers) continue;
        for (const ServerId id : serversOf(world)) {
            const std::size_t at = arrival.item + 1 + id.index;
            const std::string& value = values[at];
            if (at == item) return value == std::to_string(numberOf(world, id));
            int typed = 0;
            if (std::from_chars(value.data(), value.data() + value.size(),
                                typed)
                    .ec != std::errc())
                continue;
            if (keepsScores(world.settings.policy)) {
                world.server(id).currentWeight = typed;
            } else if (typed >= 0) {
                world.server(id).conns = static_cast<std::uint32_t>(typed);
            }
        }
    }
    return false;
}

Explanation explainNumber(const Arrival& arrival, ServerId id,
                          const std::string& typed) {
    const World& world = arrival.routing.world;
    const bool wins = arrival.routing.pick == id;
    const std::int64_t before = numberOf(world, id);
    Explanation result{"Count only open requests",
                       "A count rises by 1 when the server is picked, and "
                       "falls by 1 when one of its requests ends."};
    result.lines.push_back({"Just before this pick", std::to_string(before)});
    if (!isAvailable(world, id)) {
        result.title = "This server is left out";
        result.text = availabilityReason(world, id);
        return result;
    }
    if (!keepsScores(world.settings.policy)) return result;
    const std::int64_t sum = before + gainOf(world, id);
    result.title = "Every server gains its weight";
    result.text =
        "Each request adds a server's weight to its score, even if another "
        "server is picked.";
    result.lines.push_back(
        {"Add its weight", fmt::format("+ {}", sum - before), !wins});
    if (!wins) return result;
    const std::int64_t loss = sum - arrival.numbers[id.index];
    const char* whose =
        world.has(core::Flaw::ownWeight) ? "its own" : "the total";
    result.title = fmt::format("The winner loses {} weight", whose);
    result.text =
        typed == std::to_string(sum)
            ? "You added the server's weight but did not subtract anything."
        : typed == std::to_string(before)
            ? "You subtracted only the server's own weight."
        : typed == std::to_string(before - loss)
            ? "You subtracted, but did not add the server's weight first."
            : fmt::format(
                  "Add the server's weight, and then subtract {} weight.",
                  whose);
    result.lines.push_back({"Subtract", fmt::format("− {}", loss), true});
    return result;
}

std::string startNote(const World& world, bool hasNumbers) {
    const Policy policy = world.settings.policy;
    std::string note =
        fmt::format("{} over {}.", textOf(policy).name, poolText(world));
    const bool ignoresLoad = policy <= Policy::weightedRoundRobin ||
                             policy == Policy::sourceHash ||
                             policy == Policy::ringHash;
    for (auto& field : knowledgeOf(world)) {
        const bool isCount = field.name == "Open requests";
        if (field.name == "Status" || (isCount && ignoresLoad) ||
            (hasNumbers && (isCount || field.name == "Score")) ||
            (field.name == "Turns left" && !world.turn.last))
            continue;
        for (std::uint16_t i = 0; i < field.cells.size(); ++i)
            field.cells[i].insert(0, world.setup->label(ServerId{i}) + " = ");
        note += fmt::format(" {}: {}{}.", field.name, field.value,
                            text::join(field.cells, ", "));
    }
    for (const ServerId id : serversOf(world))
        if (!world.up(id) && isAvailable(world, id))
            note += fmt::format(" Server {} has crashed (failure limit: {}).",
                                world.setup->label(id),
                                world.settings.maxFails == 0
                                    ? "none"
                                    : std::to_string(world.settings.maxFails));
    if (world.has(core::Flaw::ownWeight))
        note += " The winner loses only its own weight.";
    if (world.has(core::Flaw::staleCounts))
        note += " The counts change only when they refresh.";
    return note;
}

std::string numberRow(const World& world, ServerId id) {
    return (keepsScores(world.settings.policy) ? "Score of " : "Open at ") +
           world.setup->label(id);
}

void addPickBlanks(Sheet& sheet, Arrival& arrival, bool hasNumbers,
                   bool mayReject) {
    const World& world = arrival.routing.world;
    const std::uint32_t number = world.asked + 1;
    for (const auto& field : arrival.routing.inputs())
        addGiven(sheet, field.name, field.value);
    arrival.item = sheet.items.size();
    Item& pick = addBlank(sheet, "Server", fmt::format("pick{}", number),
                          fmt::format("the server for request {}", number),
                          arrival.routing.answer());
    pick.reason = arrival.routing.reason();
    for (const ServerId id : serversOf(world))
        pick.options.push_back({world.setup->label(id)});
    if (mayReject) pick.options.push_back({"none"});
    if (!hasNumbers) return;
    for (const ServerId id : serversOf(world)) {
        Item& item = addBlank(
            sheet, numberRow(world, id),
            fmt::format("{}-{}", world.setup->name(id), number),
            fmt::format(
                "server {}'s {} after request {}", world.setup->label(id),
                keepsScores(world.settings.policy) ? "score" : "count", number),
            std::to_string(arrival.numbers[id.index]));
        item.format = Item::Format::number;
        item.reason = explainNumber(arrival, id, {}).text;
    }
}

Sheet startTable(const Routing& first, bool hasNumbers, bool hasChanges) {
    Sheet sheet;
    sheet.corner = "Request";
    sheet.note = startNote(first.world, hasNumbers);
    if (hasChanges) sheet.rows.emplace_back("Just before");
    for (const auto& field : first.inputs())
        sheet.rows.push_back(field.name);
    sheet.rows.emplace_back("Server");
    if (hasNumbers) {
        sheet.columns.emplace_back("Start");
        for (const ServerId id : serversOf(first.world))
            addGiven(sheet, numberRow(first.world, id),
                     std::to_string(numberOf(first.world, id)));
    }
    return sheet;
}

std::optional<Sheet> buildTable(const Request& request, std::string& error,
                                bool hasNumbers) {
    if (!checkRequest(request, error)) return {};
    const auto trace =
        std::make_shared<Trace>(readTrace(request.run, request.start));
    error = findProblem(*trace);
    if (!error.empty()) return {};
    const Routing& first = trace->arrivals[0].routing;
    // The table starts with the state at the first request.
    trace->arrivals[0].changes.clear();
    bool hasChanges = false;
    bool mayReject = false;
    for (const Arrival& arrival : trace->arrivals) {
        const World& world = arrival.routing.world;
        hasChanges |= !arrival.changes.empty();
        for (const ServerId id : serversOf(world))
            mayReject |= !isAvailable(world, id) || world.crashed;
    }
    Sheet sheet = startTable(first, hasNumbers, hasChanges);
    for (Arrival& arrival : trace->arrivals) {
        sheet.columns.push_back(
            std::to_string(arrival.routing.world.asked + 1));
        if (!arrival.changes.empty())
            addGiven(sheet, "Just before", arrival.changes);
        addPickBlanks(sheet, arrival, hasNumbers, mayReject);
    }
    sheet.follows = [trace, hasNumbers](std::size_t item,
                                        const Values& values) {
        return followsInTrace(*trace, hasNumbers, item, values);
    };
    sheet.explain = [trace](std::size_t item, const Values& values) {
        const Arrival* arrival = &trace->arrivals.back();
        while (arrival->item > item)
            --arrival;
        if (arrival->item == item)
            return arrival->routing.explain(values[item]);
        return explainNumber(
            *arrival, {static_cast<std::uint16_t>(item - arrival->item - 1)},
            values[item]);
    };
    return sheet;
}

}  // namespace

std::optional<Sheet> buildPicks(const Request& request, std::string& error) {
    return buildTable(request, error, false);
}

std::optional<Sheet> buildScores(const Request& request, std::string& error) {
    return buildTable(request, error, true);
}

std::optional<Sheet> buildMoved(const Request& request, std::string& error) {
    if (!checkRequest(request, error)) return {};
    const Trace trace = readTrace(request.run, 0);
    error = findProblem(trace);
    if (!error.empty()) return {};
    Sheet sheet;
    sheet.corner = "Client";
    std::vector<Explanation> explanations;
    for (const Arrival& arrival : trace.arrivals) {
        const Routing& now = arrival.routing;
        const Policy policy = now.world.settings.policy;
        if (policy != Policy::sourceHash && policy != Policy::ringHash) break;
        std::vector<const Routing*> own;
        for (const Arrival& other : trace.arrivals)
            if (other.routing.key == now.key) own.push_back(&other.routing);
        if (own.size() < 2 || own.back() != &now) continue;
        const Routing& before = *own[own.size() - 2];
        const std::string note = fmt::format(
            "{}. Servers before: {}. Servers afterward: {}.",
            textOf(policy).name, poolText(before.world), poolText(now.world));
        if (!sheet.note.empty() && sheet.note != note) continue;
        sheet.note = note;
        const Fields inputs = now.inputs();
        const std::string& client = inputs[0].value;
        sheet.columns.push_back(client);
        addGiven(sheet, inputs[1].name, inputs[1].value);
        Item& item = addBlank(sheet, "Moves", now.setup->symbols.text(now.key),
                              "client " + client,
                              now.pick == before.pick ? "no" : "yes");
        item.text = client;
        item.reason =
            fmt::format("Client {} was on server {} and now goes to server {}.",
                        client, before.answer(), now.answer());
        explanations.push_back(now.explain({}));
        explanations.back().lines.push_back(
            {"Server before", before.answer(), true});
    }
    sheet.explain = [explanations](std::size_t item, const Values&) {
        return explanations[item / 2];
    };
    if (!sheet.items.empty()) return sheet;
    error =
        "use source-hash or ring-hash, and let each client send a request "
        "before and after the pool changes";
    return {};
}

}  // namespace lockstep::exercises::balance
