// SPDX-License-Identifier: GPL-3.0-or-later
#include "cap/topic.h"

#include <algorithm>

#include "cap/events.h"
#include "cap/jepsen.h"
#include "catalog/catalog.h"
#include "explorer/explorer.h"
#include "kernel/number.h"

namespace lockstep::cap {
namespace {

constexpr std::size_t usualServers = 3;

// The dial as the head sets it; what is wrong with it is said elsewhere.
std::uint32_t clientsIn(const Scenario& scenario) {
    std::uint32_t count = Settings{}.clients;
    for (const Setting& setting : scenario.dials) {
        if (setting.name != "clients") continue;
        count = readNumber(setting.value, mostClients).value_or(count);
    }
    return count;
}

void checkQuorums(const World& world, std::vector<Fault>& faults) {
    for (const Setting& setting : world.setup->scenario.dials) {
        const bool isQuorum =
            setting.name == "read-quorum" || setting.name == "write-quorum";
        const auto size = readNumber(setting.value);
        if (!isQuorum || !size || *size <= world.servers.size()) continue;
        faults.push_back(
            {setting.valuePlace, setting.name + " is more than all " +
                                     std::to_string(world.servers.size()) +
                                     " servers; ask for fewer of them"});
    }
}

// Each has its own; what the dial shows is the first server's.
DeclaredDial<World> offsetDial() {
    return {{"offset",
             DialKind::offset,
             "S1 0 ms",
             {0, -dialHour},
             {0, dialHour},
             {},
             "What a server's clock is ahead by, or behind by with a minus."},
            [](const World& world) {
                return DialValue{
                    0, world.servers.empty() ? 0 : world.servers[0].offset};
            },
            [](World& world, DialValue value) {
                const ServerId id{static_cast<std::uint16_t>(value.low)};
                // The head sets dials before there are servers.
                if (world.servers.empty())
                    world.servers.resize(world.setup->serverCount());
                if (world.isServer(id)) world.at(id).offset = value.high;
            }};
}

const std::vector<FlawSpec> flaws{
    {"no-write-back", "A read answers without writing back",
     "A later read may find an older value, though the quorums overlap."},
    {"small-quorums", "One answer is enough for everything",
     "A read may ask only servers that have not heard of the last write."},
    {"skewed-clocks", "Writes take the time of clocks that differ",
     "A finished write can be lost to an older one with a later time."},
};

const std::vector<ProtocolRule> protocol{
    {"Ask a quorum",
     "So many answers that two quorums have a server in common.",
     "Attiya, Bar-Noy and Dolev 1995", "cap/client#quorum", "cap.counted"},
    {"Write what is newer",
     "A write first asks which version is the newest, and counts on.",
     "Attiya 2010", "cap/client#next-stamp", "cap.stamped"},
    {"Write back before you answer",
     "What a read returns must be at a quorum before anybody hears of it.",
     "Attiya, Bar-Noy and Dolev 1995", "cap/client#write-back",
     "cap.written_back"},
    {"Give up without a quorum",
     "On the smaller side of a partition nobody gets an answer.",
     "Gilbert and Lynch 2002", "cap/client#unavailable", "cap.unavailable"},
    {"Or answer alone, and mend later",
     "Each side goes on by itself. When they meet, the copies are merged.",
     "DeCandia and others 2007", "cap/server#sync", "cap.merged"},
    {"The last write wins",
     "Of two versions the one with the later stamp stays, and the other is "
     "gone.",
     "Johnson and Thomas 1975", "cap/store#last-write-wins", "cap.older"},
    {"Judge by the history",
     "It is linearizable if one order of the operations explains every "
     "answer.",
     "Herlihy and Wing 1990", "cap/register#register", "cap.not_linearizable"},
};

std::vector<Correction> correctedRules() {
    std::vector<Correction> rules{
        {"0.4.0", "asked",
         "an imported history that is not linearizable violates the "
         "invariant"}};
    for (const char* model :
         {"sequential", "causal", "writes-follow-reads", "monotonic-writes",
          "monotonic-reads", "read-your-writes"}) {
        rules.push_back({"0.4.0", model,
                         "the consistency models reject reads that return to "
                         "an old value or return a value that nobody wrote"});
    }
    return rules;
}

const char* const waitingWrite =
    "write C1 x=1\n"
    "deliver read C1->S1\ndeliver read C1->S2\n"
    "deliver value S1->C1\ndeliver value S2->C1\n"
    "deliver write C1->S1\n";

const explorer::Habits habits{
    3,
    {{"write", 1}, {"read", 2}, {"crash", 0}},
    {{"no-write-back", "write=0,read=2", "clients 2\n", waitingWrite,
      "C1's write has reached S1 only"},
     {"small-quorums", "write=0,read=1", "clients 2\n",
      "write C1 x=1\ndeliver read C1->S1\ndeliver value S1->C1\n",
      "C1 wants to write, and has heard of S1"},
     {"skewed-clocks", "write=0,read=1", "clients 2\n",
      "write C1 x=1\nsettle\nwrite C2 x=2\nsettle\n",
      "C2 has written after C1"}}};

}  // namespace

std::vector<DeclaredDial<World>> dials() {
    using Dial = DialOf<&World::settings>;
    constexpr DialBounds quorum{1, 9};
    return {
        Dial("clients", &Settings::clients, {1, mostClients},
             "How many clients there are, C1, C2 and so on.")
            .inHead(),
        Dial("mode", &Settings::mode, "linearizable quorum local",
             "Whether a client waits until its answer is sure, for a quorum, "
             "or for its own server only."),
        Dial("read-quorum", &Settings::readQuorum, quorum,
             "How many servers have to answer a read.")
            .orUnset("majority"),
        Dial("write-quorum", &Settings::writeQuorum, quorum,
             "How many servers have to store a write.")
            .orUnset("majority"),
        Dial("conflict", &Settings::conflict, "last-write siblings",
             "Which of two versions stays that knew nothing of each other: "
             "the later one, or both. With mode linearizable there are none."),
        Dial("repair", &Settings::repair, "off on",
             "Whether a read sends what it found to the other copies, and "
             "does not wait for them."),
        Dial("handoff", &Settings::handoff, "off on",
             "Whether another server answers for one that cannot be reached."),
        Dial("sync", &Settings::sync, {1000, dialHour},
             "How often each server sends all others what it has."),
        Dial("timeout", &Settings::timeout, {1000, dialHour},
             "How long a client waits for an answer."),
        offsetDial(),
        Dial("claim", &Settings::claim, "promised linearizable",
             "What the history is held to: what the mode promises, or one "
             "order in any mode."),
    };
}

void Topic::prepare(Scenario& scenario, std::vector<Fault>& faults) {
    const std::uint32_t count = clientsIn(scenario);
    for (std::uint32_t i = 1; i <= count; ++i)
        scenario.spares.push_back("C" + std::to_string(i));
    for (const ScenarioServer& server : scenario.servers) {
        const auto& spares = scenario.spares;
        if (std::find(spares.begin(), spares.end(), server.name) ==
            spares.end()) {
            continue;
        }
        faults.push_back({scenario.serversPlace,
                          "'" + server.name +
                              "' is the name of a client; give the server "
                              "another"});
    }
}

void Topic::start(World& world, std::vector<Fault>& faults) {
    const Scenario& scenario = world.setup->scenario;
    for (const Given& given : scenario.givens) {
        faults.push_back(
            {given.place, "cap takes no given; let a client write"});
    }
    const std::size_t servers = scenario.servers.size();
    world.servers.resize(servers);
    for (const ServerId id : world.allServers()) {
        world.at(id).copy.of = id;
        startSync(world, id, {});
    }
    checkQuorums(world, faults);
    world.history.judging.start();
    world.cluster.machines.resize(servers + world.settings.clients);
    for (std::uint16_t i = 0; i < world.settings.clients; ++i) {
        Client client;
        client.self = {static_cast<std::uint16_t>(servers + i)};
        client.home = {static_cast<std::uint16_t>(i % servers)};
        client.name =
            world.setup->symbols.intern(world.setup->name(client.self));
        world.clients.push_back(client);
    }
}

void Topic::receive(World& world, const Packet<Message>& packet,
                    const Playing& playing) {
    Outbox out(world, packet.to, playing);
    const MessageId next = world.cluster.nextMessage;
    std::visit(
        [&](const auto& message) {
            if constexpr (requires { cap::receive(world, message, out); }) {
                cap::receive(world, message, out);
            } else {
                cap::receive(world, packet.from, message, out);
            }
        },
        packet.body);
    const bool isOwn = world.settings.mode == Mode::local &&
                       !world.isServer(packet.from) &&
                       world.client(packet.from).home == packet.to;
    if (isOwn && world.cluster.nextMessage == next) ++world.unanswered;
}

void Topic::crash(World& world, ServerId id) {
    if (world.isServer(id)) {
        world.at(id).sync.stop();
    } else {
        crashClient(world, id);
    }
}

void Topic::wipe(World& world, ServerId id) {
    if (!world.isServer(id)) return;
    Server& server = world.at(id);
    server.copy.rows.clear();
    server.kept.clear();
    ++world.changes;
    for (Server& each : world.servers)
        each.heard.clear();
    world.diskLost = true;
}

void Topic::restart(World& world, ServerId id, const Playing& playing) {
    if (world.isServer(id)) startSync(world, id, playing);
    handOver(world, playing);
}

void Topic::relinked(World& world, const Action& action,
                     const Playing& playing) {
    if (action.verb == Verb::partition || action.verb == Verb::healAll) {
        for (Client& client : world.clients) {
            const Machine& machine = world.cluster.machine(client.self);
            client.isPlaced = !playing.exploring && machine.group != 0;
        }
    }
    stayBesideServers(world);
    handOver(world, playing);
}

void Topic::adjusted(World& world, const Playing& playing) {
    for (const ServerId id : world.allServers()) {
        const Timer& timer = world.at(id).sync;
        const bool runs = timer.running;
        const Duration every = timer.due - timer.started;
        const auto& wanted = world.settings.sync;
        if (runs != wanted.has_value() || (runs && every != *wanted)) {
            startSync(world, id, playing);
        }
    }
}

std::string Topic::dialRefusal(const World& world, std::size_t index,
                               DialValue value) {
    const std::string& name = declared().dials[index].info().name;
    const bool isQuorum = name == "read-quorum" || name == "write-quorum";
    const auto count = static_cast<std::int64_t>(world.servers.size());
    if (!isQuorum || value.low <= count) return {};
    return "there are only " + std::to_string(count) + " servers";
}

// Times and chance do not exist while exploring, and neither does what no rule
// looks at.
std::uint64_t Topic::fingerprint(const World& world) {
    const Symbols& symbols = world.setup->symbols;
    const StateDigest state(symbols, StateDigest::For::exploring);
    Digest digest;
    digest.add(state.of(world.cluster));
    for (const Server& server : world.servers)
        digest.add(state.of(server));
    for (const Client& client : world.clients)
        digest.add(state.of(client));
    return digest.add(fingerprintOf(world.history, symbols)).value();
}

Declaration<World> Topic::declare() {
    TopicInfo about{"cap", "CAP", "Fundamentals",
                    "What a store can promise when its network falls apart."};
    about.usualServers = static_cast<int>(usualServers);
    about.flaws = flaws;
    about.eventKinds = eventsIn(events);
    about.protocol = protocol;
    about.corrections = correctedRules();
    about.notes = {
        "C1's own server is S1, C2's is S2 and so on. In a partition that does "
        "not name a client it is on the side of its own server.",
        "asked and heard tell a history that happened elsewhere. They change "
        "nothing but the history, which is judged all the same.",
        "Checking linearizability is NP-complete in general, so the search has "
        "a fixed step budget for the whole run, a few seconds of work. If it "
        "runs out, linearizable is unknown and the invariant neither holds nor "
        "is violated. Unique written values, fewer clients per key and fewer "
        "timeouts make a history easier to check.",
        "print linearization lists the whole order. Failed operations are left "
        "out, and one without a response appears only if the order uses it. "
        "The diagram marks each linearization point with a diamond.",
        "With skewed-clocks the clock of S1 is a minute fast, unless an offset "
        "is set.",
        "lockstep explore --topic cap --set mode=quorum --invariant "
        "linearizable finds a stale read although the quorums overlap. In mode "
        "linearizable, where readers write back, there is none.",
    };
    return {about,
            verbs(),
            dials(),
            facts(),
            claims(),
            {{"latency", "Time to answer", "ms",
              [](const World& world) -> std::optional<double> {
                  if (world.answers == 0) return std::nullopt;
                  return static_cast<double>(world.waited) / 1000.0 /
                         world.answers;
              }},
             {"unavailable", "Without an answer", "requests",
              [](const World& world) -> std::optional<double> {
                  return world.history.unavailable;
              }},
             {"stale", "Stale reads", "reads",
              [](const World& world) -> std::optional<double> {
                  return world.history.missed;
              }}}};
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>(),
                explorer::of<Topic>(habits));
    catalog.add(jepsen);
}

}  // namespace lockstep::cap
