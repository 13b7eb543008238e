// SPDX-License-Identifier: GPL-3.0-or-later
// What the load balancer sees at one decision.
#include <fmt/format.h>

#include <algorithm>

#include "base/text.h"
#include "exercises/balance/routing.h"

namespace lockstep::exercises::balance {
namespace {

constexpr std::size_t stateRow = NodeView::stateRow;

void addDestination(Sheet& sheet, const World& world, bool isRetry,
                    const std::string& answer, const std::string& reason) {
    sheet.node.reply.title = "Your decision";
    addField(sheet.node.reply.fields, isRetry ? "Retry on" : "Send to");
    Item& item =
        addDecision(sheet, NodeView::replyRow, "to", "", answer, reason);
    for (const ServerId id : serversOf(world))
        item.options.push_back({world.setup->label(id)});
    item.options.push_back({"none", isRetry ? "Give up" : "Reject"});
}

void askRouting(Sheet& sheet, const Routing& routing, const World& after) {
    const World& world = routing.world;
    const Policy policy = world.settings.policy;
    NodeView& node = sheet.node;
    node.state = knowledgeOf(world);
    node.input = {fmt::format("Request {}", after.asked), "Client",
                  routing.inputs()};
    node.caption = fmt::format("Request {} arrives. Algorithm: {}.",
                               after.asked, textOf(policy).name);
    addDestination(sheet, world, false, routing.answer(), routing.reason());
    if (policy == Policy::weightedRoundRobin && after.turn.left <= 3) {
        addDecision(
            sheet, stateRow, "turns", "0|1|2|3",
            std::to_string(after.turn.left),
            fmt::format("Server {} had {} left, and this request uses one.",
                        routing.answer(),
                        text::count(after.turn.left + 1, "turn")))
            .label = "Turns left afterward";
        sheet.follows = [routing](std::size_t, const Values& values) {
            const auto id = findLabel(routing.world, values[0]);
            return id && id != routing.pick &&
                   values[1] ==
                       std::to_string(routing.world.server(*id).weight - 1);
        };
    } else if (policy == Policy::smoothWeightedRoundRobin) {
        std::int64_t total = 0;
        for (const core::Score& score : routing.scores)
            total += gainOf(world, {score.server});
        addField(node.state, "Lower its score by");
        addDecision(sheet, stateRow, "subtract",
                    "0=Nothing|own=Its own weight|total=The total weight",
                    "total",
                    fmt::format("The scores have just gained {0} in total, so "
                                "the chosen server's score drops by {0}.",
                                total));
    }
}

void addStatus(Sheet& sheet, const std::string& name, bool wasUp, bool isUp,
               const std::string& reason) {
    addField(sheet.node.state, "Status of " + name, wasUp ? "up" : "down");
    addDecision(sheet, stateRow, "status",
                wasUp ? "up=Keep it up|down=Mark it down"
                      : "up=Bring it back|down=Keep it down",
                isUp ? "up" : "down", reason);
}

void addCount(Sheet& sheet, const char* name, std::uint32_t before,
              std::uint32_t after, const std::string& reason) {
    addField(sheet.node.state, name, std::to_string(before));
    addDecision(
        sheet, stateRow, "count",
        fmt::format("0|{}|{}|{}", std::max(before, 1U) - 1, before, before + 1),
        std::to_string(after), reason);
}

// An input about one server's health.
struct HealthInput {
    Sheet& sheet;
    const World& before;
    const World& after;
    ServerId id;
    const core::Settings& settings = before.settings;
    const core::Server& was = before.server(id);
    const core::Server& server = after.server(id);
    std::string name = before.setup->label(id);

    void show(const char* field, std::uint64_t value) {
        addField(sheet.node.state, field, std::to_string(value));
    }

    void askCheck() {
        const bool passes = before.up(id) && !was.hangs;
        sheet.node.input = {"Health check", name};
        addField(sheet.node.input.fields, "Result", passes ? "pass" : "fail");
        show("Unhealthy threshold", settings.fall);
        show("Healthy threshold", settings.rise);
        const bool isDown = was.checkedDown;
        // The real counter starts over once the status has changed.
        const std::uint32_t count = server.checkedDown == isDown
                                        ? server.checksInARow
                                        : was.checksInARow + 1;
        const std::uint32_t needed = isDown ? settings.rise : settings.fall;
        addCount(sheet, isDown ? "Passes in a row" : "Failures in a row",
                 was.checksInARow, count,
                 fmt::format("This check {}, which {} the count.",
                             passes ? "passed" : "failed",
                             count > 0 ? "adds 1 to" : "resets"));
        addStatus(
            sheet, name, !isDown, !server.checkedDown,
            fmt::format(
                "The count is now {}, and it takes {} to {}.", count, needed,
                isDown ? "bring the server back" : "mark the server down"));
        sheet.follows = [isDown, needed](std::size_t, const Values& values) {
            return (values[1] == "down") ==
                   (isDown != (values[0] == std::to_string(needed)));
        };
    }

    void askSweep() {
        sheet.node.input.title = "Ejection timer";
        const Duration length = settings.ejectionTime * was.backoff;
        const std::string elapsed =
            toText(after.cluster.now - was.ejectedUntil + length);
        addField(sheet.node.input.fields, "Since ejection", elapsed);
        addField(sheet.node.state, "Base ejection time",
                 toText(settings.ejectionTime));
        show("Ejection number", was.backoff);
        addStatus(sheet, name, false, !server.ejected,
                  fmt::format(
                      "This ejection lasts {} × {} = {}, and it began {} ago.",
                      was.backoff, toText(settings.ejectionTime),
                      toText(length), elapsed));
    }

    void askSuccess() {
        if (settings.outlierFailures) {
            show("Ejection threshold", *settings.outlierFailures);
            return addCount(sheet, "Failures in a row", was.failuresInARow,
                            server.failuresInARow,
                            "Outlier detection counts consecutive failures, so "
                            "any success resets the count.");
        }
        const std::string age = fmt::format(
            "{} s ago", after.cluster.now.count() / 1'000'000 - was.accessed);
        show("Failure limit", settings.maxFails);
        addField(sheet.node.state, "Fail timeout",
                 toText(settings.failTimeout));
        addField(sheet.node.state, "Last failure",
                 was.fails > 0 ? age : "none");
        addCount(sheet, "Failures", was.fails, server.fails,
                 fmt::format("A success clears the count only once the fail "
                             "timeout of {} has passed since the last failure.",
                             toText(settings.failTimeout)));
    }

    void askEjection() {
        std::uint32_t ejected = 0;
        for (const core::Server& other : before.servers)
            ejected += other.ejected ? 1 : 0;
        show("Ejection threshold", *settings.outlierFailures);
        addField(sheet.node.state, "Base ejection time",
                 toText(settings.ejectionTime));
        addField(sheet.node.state, "Ejection limit",
                 fmt::format("{}% of servers", settings.ejectionMost / 10'000));
        addField(sheet.node.state, "Ejected now",
                 fmt::format("{} of {}", ejected, before.servers.size()));
        show("Its failures in a row", was.failuresInARow);
        show("Its earlier ejections", was.backoff);
        std::string reason =
            fmt::format("This makes {} in a row, and the threshold is {}.",
                        text::count(was.failuresInARow + 1, "failure"),
                        *settings.outlierFailures);
        if (server.ejected) {
            reason += fmt::format(
                " This is the server's ejection number {0}, so it lasts {0} × "
                "{1}.",
                server.backoff, toText(settings.ejectionTime));
        } else if (server.failuresInARow == 0) {
            reason += fmt::format(
                " But ejecting {} of {} servers would exceed the limit.",
                ejected + 1, before.servers.size());
        }
        std::string options = "no=No";
        for (std::uint32_t times = 1; times <= std::max(3U, was.backoff + 1);
             ++times)
            options += fmt::format("|{0}=For {0}",
                                   toText(settings.ejectionTime * times));
        addField(sheet.node.state, "Eject " + name);
        addDecision(sheet, stateRow, "eject", options,
                    server.ejected
                        ? toText(settings.ejectionTime * server.backoff)
                        : "no",
                    reason);
    }

    void askFailure(core::Slot slot) {
        show("Failure limit", settings.maxFails);
        show("Its earlier failures", was.fails);
        addStatus(sheet, name, healthy(before, id), healthy(after, id),
                  fmt::format("This makes {}, and the limit is {}.",
                              text::count(server.fails, "failure"),
                              settings.maxFails));
        if (settings.policy != Policy::roundRobin) return;
        std::vector<std::string> tried;
        for (const ServerId other : serversOf(before))
            if (other == id ||
                (slot < before.tried.size() && before.tried[slot].has(other)))
                tried.push_back(before.setup->label(other));
        const std::size_t limit =
            settings.nextServer ? settings.tries.value_or(before.servers.size())
                                : 1;
        const std::string last =
            before.turn.last ? before.setup->label(ServerId{*before.turn.last})
                             : "none";
        addField(sheet.node.input.fields, "Servers tried",
                 text::join(tried, ", "));
        show("Attempts allowed", limit);
        addField(sheet.node.state, "Round robin over", poolText(before));
        addField(sheet.node.state, "Last pick", last);
        const bool retries = after.picked > before.picked;
        addDestination(
            sheet, before, true,
            retries ? before.setup->label(ServerId{
                          after.picks[before.picked % core::picksKept]})
                    : "none",
            tried.size() >= limit
                ? fmt::format("The request has had {}, which is the limit.",
                              text::count(limit, "attempt"))
                : fmt::format(
                      "The last pick was {}. The rotation continues from there "
                      "and skips {}, where this request has already failed.",
                      last, text::list(tried)));
    }
};

void askResponse(HealthInput& input, core::Slot slot, bool fails) {
    Sheet& sheet = input.sheet;
    const World& before = input.before;
    const auto number = before.requests[slot].number;
    sheet.node.input = {fmt::format("Response {}", number), input.name};
    sheet.node.caption = fmt::format("Request {} {} at server {}.", number,
                                     fails ? "fails" : "succeeds", input.name);
    addField(sheet.node.input.fields, "Result", fails ? "error" : "OK");
    if (!fails) input.askSuccess();
    if (fails && before.settings.outlierFailures) input.askEjection();
    if (fails && !before.settings.outlierFailures) input.askFailure(slot);
}

// Returns the commands for this input without the decisions, if it is suitable.
std::optional<Mistake> askInput(Sheet& sheet, const Request& request,
                                const AnyWorld& start) {
    const auto& before = start.as<World>();
    const auto& after = request.run.world().as<World>();
    const Action action = request.run.actionAt(request.run.step());
    if (!isTopicVerb(action.verb) || before.flaws != FlawSet{}) return {};
    Mistake result;
    result.input = static_cast<BalanceVerb>(topicVerbIndex(action.verb));
    result.correct =
        request.run.topic().info().verbs[topicVerbIndex(action.verb)].name;
    result.decision = "decide " + result.correct;
    const auto add = [&](const char* option, std::string_view value) {
        result.correct += fmt::format(" {}", value);
        result.decision += fmt::format(" {}={}", option, value);
    };
    if (result.input == BalanceVerb::request) {
        const Policy policy = before.settings.policy;
        const Symbol key = symbolOf(action.n);
        if (!textOf(policy).rule || (asksWho(policy) && key == Symbol::none))
            return {};
        if (key != Symbol::none) add("client", before.setup->symbols.text(key));
        askRouting(sheet, {start, key}, after);
        return result;
    }
    if (result.input == BalanceVerb::finish ||
        result.input == BalanceVerb::fail) {
        const auto slot = requests::slotOf(before.requests, action.n, action.m);
        result.server = before.requests[slot].server;
        add("number", std::to_string(action.n));
        HealthInput input{sheet, before, after, result.server};
        const bool fails = result.input == BalanceVerb::fail;
        askResponse(input, slot, fails);
        return result;
    }
    for (const ServerId id : serversOf(before)) {
        HealthInput input{sheet, before, after, id};
        const bool isSuspect =
            input.was != input.server || input.was.checkedDown;
        if (result.input == BalanceVerb::check && isSuspect) input.askCheck();
        if (result.input == BalanceVerb::sweep && input.was.ejected)
            input.askSweep();
        if (sheet.items.empty()) continue;
        sheet.node.caption =
            fmt::format("You review the health of server {}.", input.name);
        result.server = id;
        result.decision += " server=" + before.setup->name(id);
        return result;
    }
    return {};
}

void addAnswers(Mistake& mistake, const World& world,
                const std::vector<Item>& items, const Values& values) {
    std::string wrong = mistake.decision;
    for (std::size_t at = 0; at < items.size(); ++at) {
        const Item& item = items[at];
        std::string value = values[at].empty() ? item.answer : values[at];
        const bool isWrong = value != item.answer;
        const auto server = findLabel(world, value);
        if (item.id == "to" && server) {
            value = world.setup->name(*server);
            mistake.isWrongServer =
                isWrong && mistake.input == BalanceVerb::request;
            if (mistake.isWrongServer) mistake.server = *server;
        }
        for (std::size_t times = 0;
             item.id == "eject" && times < item.options.size(); ++times)
            if (item.options[times].value == value)
                value = std::to_string(times);
        const std::string option = fmt::format(" {}={}", item.id, value);
        mistake.decision += option;
        if (isWrong) wrong += option;
    }
    if (mistake.input == BalanceVerb::fail && !world.settings.nextServer &&
        items.back().id != "to")
        mistake.decision += " to=none";
    mistake.decision += '\n';
    mistake.correct += '\n';
    mistake.repetition = wrong + '\n';
}

}  // namespace

std::optional<Sheet> buildNode(const Request& request, std::string& error) {
    if (!checkRequest(request, error)) return {};
    const Timeline& run = request.run;
    Sheet sheet;
    std::optional<Mistake> commands;
    if (run.step() == request.start + 1) {
        run.visitSteps(run.step(), run.step(),
                       [&](Step, const AnyWorld& before, const AnyWorld& after,
                           const Events&) {
                           const auto start = before.clone();
                           start->setNow(after.now());
                           commands = askInput(sheet, request, *start);
                       });
    }
    if (!commands) {
        error =
            "the outcome must be one request, finish, fail, check or sweep "
            "that can be worked out by hand, without flaws";
        return {};
    }
    sheet.layout = Sheet::Layout::node;
    sheet.node.name = "Balancer";
    sheet.node.others.emplace_back("Client");
    for (const ServerId id : serversOf(run.world().as<World>()))
        sheet.node.others.push_back(run.setup().label(id));
    sheet.consequence = [base = *commands, items = sheet.items](
                            Timeline& start, const Values& values,
                            const Catalog&) {
        Mistake mistake = base;
        addAnswers(mistake, start.world().as<World>(), items, values);
        return findHarm(start, mistake);
    };
    return sheet;
}

}  // namespace lockstep::exercises::balance
