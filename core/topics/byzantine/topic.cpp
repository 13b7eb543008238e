// SPDX-License-Identifier: GPL-3.0-or-later
#include "byzantine/topic.h"

#include "byzantine/oral.h"
#include "byzantine/pbft.h"
#include "catalog/catalog.h"
#include "explorer/explorer.h"
#include "kernel/given.h"

namespace lockstep::byzantine {
namespace {

std::vector<ScenarioServer> usualNames(std::size_t count, bool isPbft) {
    std::vector<ScenarioServer> servers(count);
    for (std::size_t i = 0; i < count; ++i)
        servers[i].name = (isPbft ? 'R' : 'L') + std::to_string(i);
    if (!isPbft && count > 0) servers[0].name = "C";
    return servers;
}

void readStories(World& world, const GivenValue& given) {
    for (const std::string_view item : given.items()) {
        const std::size_t colon = item.rfind(':');
        if (colon == std::string_view::npos)
            return given.reject("each item needs a receiver and a value");
        const auto to = given.server(item.substr(0, colon));
        if (!to) return;
        const std::string_view value = item.substr(colon + 1);
        if (!checkValue(value).empty()) return given.reject(checkValue(value));
        world.traitors.insert(given.owner());
        if (value != "truth")
            world.stories.at(given.owner().index).at(to->index) =
                world.word(value);
    }
}

struct Topic : DeclaredTopic<Topic, World> {
    static constexpr bool allStateIsDurable [[maybe_unused]] = true;
    static constexpr auto exploredActions = searchMoves;

    static Declaration<World> declare();

    static void prepare(Scenario& scenario, std::vector<Fault>& errors) {
        const World world = simulate::withDialsOf<Topic>(scenario);
        auto& servers = scenario.servers;
        const std::size_t count = servers.size();
        if (servers == numberedServers(static_cast<int>(count)) ||
            (scenario.givens.empty() &&
             servers == usualNames(count, !world.isPbft())))
            servers = usualNames(count == 0 ? 4 : count, world.isPbft());
        if (!world.isPbft()) return;
        scenario.spares = {"client"};
        for (const ScenarioServer& server : servers) {
            if (server.name == "client")
                errors.push_back(
                    {scenario.serversPlace,
                     "client is the PBFT client's name; rename the replica"});
        }
        for (const Setting& setting : scenario.dials) {
            if (setting.name == "faults" && world.settings.faults == 0U)
                errors.push_back(
                    {setting.valuePlace, "PBFT needs faults 1 or 2"});
        }
    }
    static void start(World& world, std::vector<Fault>& errors) {
        // The explorer's threads must agree on the symbols in its actions.
        for (const char* word :
             {"attack", "retreat", "nothing", "99", "x", "y", "z",
              "pre-prepare", "prepare", "commit", "no-op"})
            world.word(word);
        for (std::uint32_t i = 1; i <= maxRequests; ++i) {
            world.word(std::to_string(i));
            world.word('v' + std::to_string(i));
        }
        if (world.isPbft()) {
            world.replicas.resize(world.nodeCount());
            world.cluster.machines.emplace_back();
        } else {
            world.generals.resize(world.nodeCount());
        }
        for (const GivenValue& given :
             readGivens(*world.setup, info().givens, errors)) {
            if (given.is("tells")) {
                readStories(world, given);
            } else if (given.text() == "yes") {
                world.traitors.insert(given.owner());
            } else if (given.text() != "no") {
                given.reject("use yes or no");
            }
        }
    }
    static void receive(World& world, const Packet<Message>& packet,
                        const Playing& playing) {
        using enum Message::Kind;
        Actor actor(world, packet.to, playing);
        const Message& message = packet.body;
        const ServerId from = packet.from;
        switch (message.kind) {
            case order: return receiveOrder(actor, message);
            case request: return receiveRequest(actor, from, message.value);
            case prePrepare: return receivePrePrepare(actor, from, message);
            case prepare:
            case commit: return receiveVote(actor, from, message);
            case reply: return receiveReply(actor, from, message);
            case viewChange: return receiveViewChange(actor, from, message);
            case newView: return receiveNewView(actor, from, message);
        }
    }
    static void crash(World& world, ServerId id) {
        if (!world.isPbft()) {
            world.crashed.insert(id);
        } else if (id != world.clientId()) {
            world.replicas[id.index].timer.stop();
        }
    }
    static void restart(World& world, ServerId id, const Playing& playing) {
        Actor actor(world, id, playing);
        if (world.isPbft() && id != world.clientId()) updateTimer(actor);
    }
    static void visitTimers(const World& world, auto visit) {
        if (!world.isPbft()) {
            if (world.cluster.packets.empty() && openRound(world) != 0)
                visit(world.roundTimer, topicAction(Move::endRound));
            return;
        }
        if (world.client.timer.running && world.cluster.up(world.clientId()))
            visit(world.client.timer, topicAction(Move::retry));
        for (const ServerId id : world.nodes()) {
            const Timer& timer = world.replicas[id.index].timer;
            if (timer.running) visit(timer, topicAction(Move::timeout, id));
        }
    }
    static std::uint32_t era(const World& world) {
        std::uint32_t view = 0;
        for (const Replica& replica : world.replicas)
            view = std::max(view, replica.view);
        return view;
    }
};

using Dial = DialOf<&World::settings>;

// An optional setting defaults to "none", which would read as zero here.
DeclaredDial<World> faultsSetting() {
    DialInfo info =
        Dial("faults", &Settings::faults, {0, maxFaults},
             "How many traitors to tolerate: m in OM(m), or f in PBFT. With "
             "auto, it is 2 for seven nodes and otherwise 1.")
            .inHead()
            .info();
    info.unset = "auto";
    info.defaultText = "auto";
    return {
        info,
        [](const World& world) { return shownOnDial(world.settings.faults); },
        [](World& world, DialValue value) {
            setFromDial(world.settings.faults, value);
        }};
}

DeclaredDial<World> stallRecoverySetting() {
    return {Dial("stall-recovery", &Settings::protocol, "off on",
                 "Whether a PBFT primary can time out too, and every replica "
                 "answers a repeated view change.")
                .by("on")
                .inHead()
                .info(),
            [](const World& world) {
                return shownOnDial(world.settings.stallRecovery.isOn);
            },
            [](World& world, DialValue value) {
                setFromDial(world.settings.stallRecovery.isOn, value);
            }};
}

Declaration<World> Topic::declare() {
    return {about(),
            verbs(),
            {Dial("protocol", &Settings::protocol, "oral pbft",
                  "The generals' oral messages algorithm, or PBFT.")
                 .inHead(),
             faultsSetting(),
             Dial("wait", &Settings::timeout, {10'000, dialHour},
                  "How long a lieutenant, backup or client waits before it "
                  "times out."),
             stallRecoverySetting()},
            facts(),
            invariants(),
            {{"sends", "Messages sent", "messages",
              [](const World& world) -> std::optional<double> {
                  return world.cluster.nextMessage - 1;
              }}}};
}

}  // namespace

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>(),
                explorer::of<Topic>(searchDefaults()));
}

}  // namespace lockstep::byzantine
