// SPDX-License-Identifier: GPL-3.0-or-later
// What a client knows when it routes a key, and what a wrong route causes.
#include <algorithm>
#include <array>
#include <map>

#include "base/message.h"
#include "base/text.h"
#include "exercises/ring/routing.h"
#include "exercises/runs.h"
#include "kernel/words.h"
#include "ring/positions.h"
#include "ring/write.h"

namespace lockstep::exercises::ring {
namespace {

// Item i is replica i % ranks of key i / ranks.
struct Decision {
    Situation situation;
    std::size_t ranks = 1;
    std::string change = {};  // the command by which a server joins or leaves
    std::map<std::string, std::string> names = {};  // in scripts, by label

    std::string write(const std::string& key, const Values& labels) const {
        std::string command = "write " + quotedWord(key);
        for (const std::string& label : labels) {
            const auto name = names.find(label);
            command += name == names.end() ? " none" : ' ' + name->second;
        }
        return command + '\n';
    }
};

const char* harmOf(const protocol::World& world, bool hasFailures) {
    if (!world.write.servers.empty())
        return hasFailures
                   ? "After the loss of {failed}, other clients read {key} "
                     "from {owner}, which never received your write. With the "
                     "correct replicas, they find it there."
                   : "Other clients calculate that {owner} owns {key}. You did "
                     "not send the write there, so their reads miss it.";
    return hasFailures ? "The loss of {failed} destroys every copy of your "
                         "write. With the correct replicas, it survives on "
                         "{owner}."
                       : "No server on the ring received your write, so other "
                         "clients do not find it on {owner}, which owns {key}.";
}

// Other clients read the key, while its replicas fail one at a time.
Consequence playWrite(const Decision& decision, const std::string& key,
                      const Values& chosen, const Values& correct,
                      Timeline& run) {
    Consequence result{decision.change + decision.write(key, chosen),
                       decision.change + decision.write(key, correct), true};
    result.panels = {"ring"};
    runCommands(result.script, run);
    if (decision.situation.after.labels.empty()) {
        result.summary =
            "You send the write to a server that has left, so it is never "
            "stored. A correct client reports the error at once.";
        return result;
    }
    Values failed;
    for (const std::string& owner : correct) {
        if (owner == "none") break;
        std::string script = "lookup " + quotedWord(key) + '\n';
        if (!failed.empty())
            script.insert(0,
                          "remove " + decision.names.at(failed.back()) + '\n');
        result.script += script;
        result.correctScript += script;
        runCommands(script, run);
        const auto& world = run.world().as<protocol::World>();
        if (!ownerHasWrite(world)) {
            result.summary = text::message(harmOf(world, !failed.empty()),
                                           {{"key", run.setup().label(key)},
                                            {"owner", owner},
                                            {"failed", text::list(failed)}});
            return result;
        }
        failed.push_back(owner);
    }
    result.isHarmful = false;
    result.summary =
        "No harm was found. Your write reached every server that should store "
        "it, so reads found it while those servers failed one at a time.";
    return result;
}

Consequence playDecision(const Decision& decision, const Values& values,
                         Timeline& run) {
    const auto& keys = decision.situation.keys;
    for (std::size_t at = 0;; ++at) {
        Values chosen;
        Values correct;
        for (std::size_t rank = 0; rank < decision.ranks; ++rank) {
            chosen.push_back(values[at * decision.ranks + rank]);
            correct.push_back(decision.situation.after.holder(keys[at], rank));
        }
        if (chosen != correct || at + 1 == keys.size())
            return playWrite(decision, keys[at], chosen, correct, run);
    }
}

std::vector<NodeView::Field> ringTable(const Routing& routing) {
    const protocol::Placement& placement = *routing.placement;
    std::vector<NodeView::Field> rows{{"position"}, {"server"}};
    if (!placement.capacities.empty())
        rows.insert(rows.end(), {{"keys"}, {"capacity"}});
    for (const protocol::Point& point : placement.ring.points()) {
        rows[0].cells.push_back(routing.position(point.position));
        rows[1].cells.push_back(routing.labels[point.server]);
        if (placement.capacities.empty()) continue;
        rows[2].cells.push_back(std::to_string(placement.loads[point.server]));
        rows[3].cells.push_back(
            std::to_string(placement.capacities[point.server]));
    }
    return rows;
}

void askForWrite(Sheet& sheet, Decision& decision, const Setup& setup) {
    constexpr std::array labels{"Owner", "Second replica", "Third replica"};
    const Routing& routing = decision.situation.after;
    const std::string& key = decision.situation.keys[0];
    decision.ranks = routing.replicas;
    NodeView& node = sheet.node;
    node.state.push_back({"replicas", std::to_string(routing.replicas)});
    node.input = {"Write",
                  "App",
                  {{"key", setup.label(key)}, {"hash", routing.hashOf(key)}}};
    node.others.emplace_back("App");
    node.reply.title = "Send the write";
    node.caption = "The application writes " + setup.label(key) + '.';
    for (std::size_t rank = 0; rank < decision.ranks; ++rank) {
        node.reply.fields.push_back({labels[rank], {}, rank});
        sheet.items.push_back({"replica" + std::to_string(rank + 1),
                               labels[rank],
                               {},
                               NodeView::replyRow,
                               rank});
    }
}

void askForRoutes(Sheet& sheet, Decision& decision,
                  const protocol::World& world) {
    const auto& [before, after, keys] = decision.situation;
    const std::string name(world.setup->symbols.text(world.change->server));
    const std::string label = world.setup->label(name);
    const bool joins = after.labels.size() > before.labels.size();
    NodeView& node = sheet.node;
    node.input = {
        joins ? "Server joined" : "Server left", label, {{"server", label}}};
    node.caption = label + (joins ? " joins the ring." : " leaves the ring.");
    decision.change = (joins ? "add " : "remove ") + quotedWord(name);
    if (joins) {
        Values places;
        for (const protocol::Position place :
             positionsOf(after.placement->ring,
                         memberNamed(world, world.change->server)))
            places.push_back(after.position(place));
        node.input.fields.push_back({"points", text::join(places, ", ")});
        if (!world.members.back().layout.pins.empty())
            decision.change += ' ' + text::join(places, ",");
    }
    decision.change += '\n';
    for (std::size_t at = 0; at < keys.size(); ++at) {
        const std::string key = world.setup->label(keys[at]) + " (hash " +
                                after.hashOf(keys[at]) + ')';
        node.state.push_back({key, before.holder(keys[at]), at});
        sheet.items.push_back(
            {keys[at], "Route for " + key, {}, NodeView::stateRow, at});
    }
}

bool suitsClient(const Situation& situation, const protocol::World& world) {
    const auto& [before, after, keys] = situation;
    if (!after.hasRing() || before.labels.empty() ||
        before.placement->plan != after.placement->plan)
        return false;
    const bool isBounded = !after.placement->capacities.empty();
    if (before.changes == after.changes)
        return keys.size() == 1 && after.replicas <= (isBounded ? 1U : 3U) &&
               !(isBounded && after.placement->keys->names.find(keys[0]));
    return keys.size() <= 4 && !isBounded &&
           world.changes == before.changes + 1 &&
           before.labels.size() != after.labels.size();
}

}  // namespace

std::optional<Sheet> buildClientView(const Request& request,
                                     std::string& error) {
    const auto situation = readSituation(request, error);
    if (!situation) return {};
    const auto& world = request.run.world().as<protocol::World>();
    if (!suitsClient(*situation, world)) {
        error =
            "on a ring, name one new key with at most 3 replicas, or name "
            "up to 4 keys and then add or remove one server";
        return {};
    }
    const auto& [before, after, keys] = *situation;
    Decision decision{*situation};
    for (const Routing* routing : {&before, &after})
        for (const protocol::Server& server : routing->placement->servers)
            decision.names[world.setup->label(server.name)] =
                quotedWord(server.name);
    Sheet sheet;
    sheet.layout = Sheet::Layout::node;
    sheet.node.name = "Client";
    sheet.node.role = "client";
    sheet.node.state = ringTable(before);
    std::vector<Option> options;
    for (const auto& server : decision.names) {
        sheet.node.others.push_back(server.first);
        options.push_back({server.first});
    }
    if (options.size() < 4) options.push_back({"none", "No server"});
    if (before.changes == after.changes) {
        askForWrite(sheet, decision, request.run.setup());
    } else {
        askForRoutes(sheet, decision, world);
    }
    for (Item& item : sheet.items) {
        const std::string& key = keys[item.column / decision.ranks];
        item.answer = after.holder(key, item.column % decision.ranks);
        item.reason = after.reason(key, item.column % decision.ranks);
        item.options = options;
    }
    sheet.explain = [decision](std::size_t at, const Values& values) {
        const Situation& known = decision.situation;
        return known.after.explain(known.keys[at / decision.ranks],
                                   at % decision.ranks, values[at]);
    };
    sheet.consequence = [decision](Timeline& run, const Values& values,
                                   const Catalog&) {
        return playDecision(decision, values, run);
    };
    return sheet;
}

}  // namespace lockstep::exercises::ring
