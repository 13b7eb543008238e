// SPDX-License-Identifier: GPL-3.0-or-later
#include "maelstrom/verbs.h"

#include <algorithm>
#include <string>

#include "base/message.h"
#include "base/text.h"
#include "maelstrom/clients.h"
#include "maelstrom/events.h"
#include "maelstrom/json.h"
#include "maelstrom/nodes.h"
#include "maelstrom/output_log.h"

namespace lockstep::maelstrom {
namespace {

Call callOf(const World& world, const Action& action) {
    Call call{static_cast<RequestType>(topicVerbIndex(action.verb))};
    const std::string word(world.text(symbolOf(action.n)));
    const std::size_t equals = std::min(word.find('='), word.size());
    const std::string right = word.substr(std::min(equals + 1, word.size()));
    if (call.type == RequestType::write) {
        call.key = word.substr(0, equals);
        call.value = right;
    } else if (call.type == RequestType::cas) {
        call.key = word.substr(0, equals);
        call.expected = right;
        call.value = world.text(symbolOf(action.m));
    } else if (call.type != RequestType::read) {
        call.value = word;
    } else if (world.settings.workload == Workload::linKv) {
        call.key = word.empty() ? "0" : word;
    }
    return call;
}

void playRequest(World& world, const Action& action, const Playing& playing) {
    Call call = callOf(world, action);
    // A script can pass "" as the value, but every update needs one.
    if (call.type != RequestType::read && call.type != RequestType::generate &&
        call.value.empty()) {
        call.value = "0";
    }
    sendRequest(world, action.a, call, playing);
}

std::string whyNoRequest(const World& world, const Action&) {
    if (!world.hasClients()) return "this workload has no requests";
    if (world.clients.requests.size() < world.maxRequests()) return {};
    return text::message("a run is limited to {limit} requests",
                         {{"limit", text::grouped(world.maxRequests())}});
}

std::string whyNotThisRequest(const World& world, const Action& action) {
    const Workload workload = world.settings.workload;
    const Call call = callOf(world, action);
    if (!isPartOf(call.type, workload)) {
        return text::message("this workload has no {type} request",
                             {{"type", nameOf(call.type)}});
    }
    if (isCounter(workload) && !call.value.empty()) {
        constexpr int maxDelta = 1'000'000;
        const int minDelta = workload == Workload::gCounter ? 0 : -maxDelta;
        const Json delta = valueOfWord(call.value);
        if (!delta.is_number() || call.value.size() > 8 || delta < minDelta ||
            delta > maxDelta) {
            return text::message(
                "the delta must be an integer from {min} to {max}",
                {{"min", minDelta}, {"max", maxDelta}});
        }
    }
    return whyNoRequest(world, action);
}

std::string whyNotWake(const World& world, const Action& action) {
    const Node& node = world.nodes[action.a.index];
    const bool isDue =
        world.settings.program == Program::example
            ? node.exampleTimer.running
            : world.outputs->hasWake(node.position) &&
                  world.outputs->quietUntil(node.position) <= world.cluster.now;
    return isDue ? "" : "no timer is due on " + world.setup->name(action.a);
}

void giveUpOnNode(World& world, const Action& action, const Playing& playing) {
    failNode(
        world, action.a,
        world.nodes[action.a.index].owesTopologyOk
            ? "did not answer topology within 5 s; reply with the type "
              "topology_ok and in_reply_to, even if you do not use the topology"
            : "did not answer init within 10 s; reply with the type init_ok "
              "and in_reply_to, end the line, and flush standard output",
        playing);
}

template <bool isFinal>
std::string whyNoClientTimer(const World& world, const Action&) {
    const Clients& clients = world.clients;
    const bool matches = (clients.phase != Phase::running) == isFinal;
    return isClientTimerActive(world) && matches ? "" : "none is scheduled";
}

void askForNewValue(Inputs& in) {
    const auto& world = in.world<World>();
    const std::size_t unused = world.clients.requests.size() + 1;
    in.text("Value",
            isCounter(world.settings.workload) ? "1" : std::to_string(unused));
}

std::vector<DeclaredVerb<World>> requestVerbs() {
    const VerbArgument node{"S", Argument::server};
    const auto request = [](NodeVerb verb,
                            const std::vector<VerbArgument>& arguments,
                            const char* label, const char* summary) {
        return DeclaredVerb<World>(verb, nameOf(static_cast<RequestType>(verb)),
                                   arguments, label, summary, playRequest,
                                   whyNotThisRequest);
    };
    return {
        request(NodeVerb::echo,
                {node,
                 {"TEXT", Argument::word,
                  [](Inputs& in) { in.text("Text", "hello"); }}},
                "Send echo",
                "A client asks the node to return the text (echo)."),
        request(NodeVerb::generate, {node}, "Generate an id",
                "A client asks the node for a new id (unique-ids)."),
        request(NodeVerb::broadcast,
                {node, {"VALUE", Argument::word, askForNewValue}},
                "Broadcast a value",
                "A client asks the node to spread a value (broadcast)."),
        request(NodeVerb::add,
                {node, {"VALUE", Argument::word, askForNewValue}},
                "Add a value",
                "A client adds an element to the set, or an integer to the "
                "counter."),
        request(NodeVerb::read,
                {node,
                 {"KEY", Argument::optionalWord,
                  [](Inputs& in) { in.key("Key", "x"); }}},
                "Read",
                "A client reads from the node. In lin-kv, the default key is "
                "0."),
        request(NodeVerb::write, {node, {"KEY=VALUE", Argument::keyValue}},
                "Write", "A client writes a value (lin-kv)."),
        request(NodeVerb::cas,
                {node,
                 {"KEY=FROM", Argument::keyValue,
                  [](Inputs& in) {
                      in.key("Key", "x");
                      in.text("Expected value", "1").after("=");
                  }},
                 {"TO", Argument::word,
                  [](Inputs& in) { in.text("New value", "2"); }}},
                "Compare and set",
                "A client sets the key to TO if its value is FROM (lin-kv)."),
        {NodeVerb::request,
         "request",
         {node},
         "Send a random request",
         "A client sends the node the workload's next random request.",
         [](World& world, const Action& action, const Playing& playing) {
             sendRequest(world, action.a,
                         world.clients.generator.next(world.settings.workload,
                                                      world.settings.rate),
                         playing);
         },
         whyNoRequest},
    };
}

// These happen by themselves as time passes.
std::vector<DeclaredVerb<World>> nodeTimerVerbs() {
    const VerbArgument node{"S", Argument::server};
    return {
        {NodeVerb::start,
         "start",
         {node},
         "Start",
         "Starts the node's program for the first time.",
         [](World& world, const Action& action, const Playing& playing) {
             startNode(world, action.a, playing);
         },
         [](const World& world, const Action& action) -> std::string {
             const bool isNew = world.nodes[action.a.index].starts == 0;
             return isNew && world.cluster.up(action.a)
                        ? ""
                        : "the node is not waiting to start";
         }},
        {NodeVerb::wake,
         "wake",
         {node},
         "Fire the timer",
         "Fires the node's next timer.",
         [](World& world, const Action& action, const Playing& playing) {
             wakeNode(world, action.a, playing);
         },
         whyNotWake},
        {NodeVerb::giveUp,
         "give-up",
         {node},
         "Stop waiting for init_ok",
         "Ends the run because the node has not answered init or topology.",
         giveUpOnNode,
         [](const World& world, const Action& action) -> std::string {
             return world.nodes[action.a.index].initDeadline.running
                        ? ""
                        : "the node has no init to answer";
         }},
    };
}

std::vector<DeclaredVerb<World>> clientTimerVerbs() {
    return {
        {NodeVerb::wait,
         "wait",
         {},
         "Keep waiting",
         "Notes that the nodes have been silent for a long time.",
         [](World& world, const Action&, const Playing& playing) {
             world.lastActive = world.cluster.now;
             say(playing, events.quiet, "The nodes are still silent.");
         }},
        {NodeVerb::nextRequest,
         "next-request",
         {},
         "Send the next request",
         "Sends the next scheduled random request.",
         [](World& world, const Action&, const Playing& playing) {
             sendRandomRequest(world, playing);
         },
         whyNoClientTimer<false>},
        {NodeVerb::expire,
         "expire",
         {{"N", Argument::number}},
         "Time out a request",
         "Times out request N, counting from 0.",
         [](World& world, const Action& action, const Playing& playing) {
             expireRequest(world, action.n, playing);
         },
         [](const World& world, const Action& action) -> std::string {
             const auto& pending = world.clients.pending;
             return std::count(pending.begin(), pending.end(), action.n) > 0
                        ? ""
                        : "that request is not pending";
         }},
        {NodeVerb::finalRequests,
         "final-requests",
         {},
         "Send the final requests",
         "Ends the recovery period and sends each node a final request.",
         [](World& world, const Action&, const Playing& playing) {
             sendFinalRequests(world, playing);
         },
         whyNoClientTimer<true>},
    };
}

}  // namespace

std::vector<DeclaredVerb<World>> verbs() {
    std::vector<DeclaredVerb<World>> all = requestVerbs();
    all.emplace_back(
        NodeVerb::finish, "finish", std::vector<VerbArgument>{},
        "Finish and check",
        "Stops the requests, repairs every fault, waits for the nodes to "
        "recover, and then checks each node with a final request.",
        [](World& world, const Action&, const Playing& playing) {
            beginRecovery(world, playing);
        },
        [](const World& world, const Action&) -> std::string {
            const Phase phase = world.clients.phase;
            return phase == Phase::running ? ""
                                           : "the clients have already stopped";
        });
    for (auto timers : {nodeTimerVerbs(), clientTimerVerbs()}) {
        for (DeclaredVerb<World>& verb : timers)
            all.push_back(std::move(verb).unlisted());
    }
    return all;
}

}  // namespace lockstep::maelstrom
