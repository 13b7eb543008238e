// SPDX-License-Identifier: GPL-3.0-or-later
#include "detector/topic.h"

#include "catalog/catalog.h"
#include "detector/events.h"
#include "detector/heartbeats.h"
#include "detector/score.h"
#include "detector/swim.h"
#include "explorer/explorer.h"

namespace lockstep::detector {
namespace {

std::vector<FlawSpec> flaws() {
    return {
        {"hasty-timeout", "The timeout is as short as the interval",
         "A heartbeat that is a little late is a crash already."},
        {"no-indirect-probes", "Nobody else is asked",
         "One broken way between two servers is enough to suspect one of "
         "them."},
        {"no-refutation", "The living do not contradict",
         "Whoever was silent for a moment is declared dead, and stays dead."},
    };
}

const std::vector<ProtocolRule> protocol{
    {"Send heartbeats",
     "Each server tells S1 that it is there, again and again.",
     "Chandra and Toueg 1996", "detector/heartbeats#heartbeat",
     "detector.beat"},
    {"Wait for a fixed time",
     "A server that is silent for longer than the timeout is suspected.",
     "Chen, Toueg and Aguilera 2002", "detector/heartbeats#timeout",
     "detector.suspected_by_timeout"},
    {"Ask how unlikely the silence is",
     "Phi grows with the silence, faster where heartbeats are regular.",
     "Hayashibara and others 2004, Akka", "detector/phi#phi",
     "detector.suspected_by_phi"},
    {"Learn the gaps",
     "Phi learns from recent gaps, except those that took it to the threshold, "
     "whether the server was silent or S1 itself was paused.",
     "Akka, PhiAccrualFailureDetector; Cassandra, FailureDetector",
     "detector/heartbeats#forget-outages", "detector.heard"},
    {"Trust again", "One heartbeat ends a suspicion.", "Chandra and Toueg 1996",
     "detector/heartbeats#hear", "detector.trusted"},
    {"Ping one at a time",
     "With SWIM everybody pings somebody else, each once in a round.",
     "SWIM, section 4.3", "detector/swim#ping", "detector.pinged"},
    {"Ask others", "Without an answer, others are asked to ping as well.",
     "SWIM, section 3.1", "detector/swim#ask-others", "detector.asked_others"},
    {"Suspect first",
     "Whoever nobody reaches is suspected, and has time to defend itself.",
     "SWIM, section 4.2", "detector/swim#suspect-first", "detector.suspected"},
    {"Refute a suspicion",
     "A suspected member announces that it is alive, with a higher "
     "incarnation.",
     "SWIM, section 4.2", "detector/swim#refute", "detector.refuted"},
    {"Declare dead",
     "A member that does not refute in time is declared dead and is no longer "
     "probed.",
     "SWIM, section 4.2; memberlist (length of the timeout)",
     "detector/swim#declare-dead", "detector.declared_dead"},
    {"Rejoin",
     "A higher incarnation brings a dead member back. In the SWIM paper, and "
     "with rejoin off, death is final.",
     "memberlist, aliveNode in state.go", "detector/swim#which-news-counts",
     "detector.heard_news"},
};

using Dial = DialOf<&World::settings>;

const std::vector<DeclaredDial<World>> dials{
    Dial("protocol", &Settings::protocol, "heartbeat swim",
         "Whether S1 listens to heartbeats, or everybody pings somebody."),
    Dial("interval", &Settings::interval, {1000, dialHour},
         "How often a heartbeat is sent, or a server pinged."),
    Dial("timeout", &Settings::timeout, {1000, dialHour},
         "How long a server may be silent before the timeout suspects it."),
    Dial("threshold", &Settings::threshold, {100'000, 1000 * dialSecond},
         "The phi with which a server is suspected."),
    Dial("samples", &Settings::samples, {2, 10'000},
         "How many gaps between heartbeats phi goes by."),
    Dial("least-deviation", &Settings::leastDeviation, {1000, dialHour},
         "The least by which gaps are taken to differ, however even they are."),
    Dial("acceptable-pause", &Settings::acceptablePause, {0, dialHour},
         "A silence on top of the usual gap that phi takes for normal."),
    Dial("indirect", &Settings::indirect, {0, mostServers},
         "With SWIM: how many others are asked before a server is suspected."),
    Dial("multiplier", &Settings::multiplier, {1, 100},
         "With SWIM: how many intervals a suspicion lasts."),
    Dial("rejoin", &Settings::rejoin, "off on",
         "With SWIM: whether a member that was declared dead can come back, as "
         "in memberlist. In the SWIM paper it cannot."),
};

// "1000", in milliseconds.
std::optional<Duration> millisecondsIn(const std::string& text) {
    return parseDuration(text + " ms");
}

void readGiven(World& world, const Given& given, std::vector<Fault>& faults) {
    const ServerId server = *world.setup->find(given.server);
    if (server == watcher || world.isSwim()) {
        faults.push_back(
            {given.place, "given says what " + world.setup->name(watcher) +
                              " knows of another server's heartbeats"});
        return;
    }
    Duration mean = world.settings.interval;
    Duration deviation = mean / 4;
    for (const Setting& setting : given.settings) {
        const auto time = millisecondsIn(setting.value);
        if (setting.name != "mean" && setting.name != "deviation") {
            faults.push_back(
                {setting.place, "given has no '" + setting.name +
                                    "'; it takes mean= and deviation="});
        } else if (!time) {
            faults.push_back({setting.valuePlace,
                              setting.name + " must be a time in ms, such as " +
                                  (setting.name == "mean" ? "1000" : "100")});
        } else {
            (setting.name == "mean" ? mean : deviation) = *time;
        }
    }
    knowGaps(world, server, mean, deviation);
}

// A server's process begins.
void begin(World& world, ServerId id, const Playing& playing) {
    Server& server = world.at(id);
    server = {};
    server.started = world.cluster.now;
    server.steady = world.cluster.now;
    if (world.isSwim()) {
        startProbing(world, id, playing);
    } else if (id == watcher) {
        startWatching(world, playing);
    } else if (world.watch(id).heard.empty() || server.started != Time{}) {
        sendHeartbeat(world, id, playing);
    } else {
        // It is given what was heard: the last heartbeat came just now.
        Outbox<Message>(world.cluster, id, playing)
            .restart(server.beat, world.settings.interval);
    }
}

// All that it had in memory is gone.
void forget(World& world, ServerId id) {
    Server& server = world.at(id);
    server = {};
    server.members.resize(world.isSwim() ? world.cluster.size() : 0);
    if (id != watcher) return;
    for (Watch& watch : world.watches)
        watch = {};
}

// Exploring begins where the harm of a broken rule is near.
std::vector<explorer::Trial> trials() {
    return {
        {"hasty-timeout", "time-out=1,beat=0,doubt=0,crash=0", "servers 2\n",
         "run 500 ms\n", "Begins when S1 has heard a heartbeat of S2."},
        {"no-indirect-probes", "probe=3,bury=0,crash=0,loss=1",
         "servers 3\nprotocol swim\n", "run 1 ms\n",
         "Begins with three servers that ping each other."},
        {"no-refutation", "probe=4,bury=0,crash=0,loss=1",
         "servers 3\nprotocol swim\nindirect 0\n", "run 1 ms\n",
         "Begins with three servers that ping each other, and ask nobody."},
    };
}

}  // namespace

void Topic::start(World& world, std::vector<Fault>& faults) {
    world.runs = world.settings.protocol;
    world.servers.resize(world.cluster.size());
    world.watches.resize(world.cluster.size());
    world.fates.resize(world.cluster.size());
    if (!world.isSwim()) startWatching(world, {});
    for (const Given& given : world.setup->scenario.givens)
        readGiven(world, given, faults);
    for (const ServerId id : world.cluster.servers()) {
        if (world.isSwim() || id != watcher) begin(world, id, {});
    }
}

void Topic::receive(World& world, const Packet<Message>& packet,
                    const Playing& playing) {
    if (world.paused(packet.to)) {
        world.at(packet.to).unread.push_back(packet);
        say(playing, events.waits,
            "A message waits at {server}, which is paused.", packet.to);
        return;
    }
    const auto take = [&](const auto& message) {
        using Kind = std::decay_t<decltype(message)>;
        if constexpr (std::is_same_v<Kind, Heartbeat>) {
            if (!world.isSwim()) hearHeartbeat(world, packet.from, playing);
        } else {
            if (world.isSwim())
                detector::receive(world, packet, message, playing);
        }
    };
    std::visit(take, packet.body);
}

void Topic::crash(World& world, ServerId id) {
    noteCrash(world, id);
    forget(world, id);
}

void Topic::restart(World& world, ServerId id, const Playing& playing) {
    noteRestart(world, id);
    begin(world, id, playing);
}

// Another protocol begins anew; other dials hold for what is waited for too.
void Topic::adjusted(World& world, const Playing& playing) {
    for (Server& server : world.servers)
        server.steady = world.cluster.now;
    if (world.runs == world.settings.protocol) {
        if (!world.isSwim()) waitAnew(world, playing);
        return;
    }
    world.runs = world.settings.protocol;
    for (const ServerId id : world.cluster.servers()) {
        forget(world, id);
        if (world.cluster.up(id)) begin(world, id, playing);
    }
}

Declaration<World> Topic::declare() {
    TopicInfo about{"detector", "Failure detectors", "Fundamentals",
                    "Who is down, and who is only silent? Nobody can be sure."};
    about.usualServers = 4;
    about.fewestServers = 2;
    about.mostServers = static_cast<int>(mostServers);
    about.flaws = flaws();
    about.protocol = protocol;
    about.eventKinds = eventsIn(events);
    about.givens = {
        {"mean=1000", "How long the gaps between its heartbeats are, in ms."},
        {"deviation=100", "By how much they differ, in ms."},
    };
    about.notes = {
        "S1 listens to the heartbeats of the others, and judges them by a "
        "timeout and by phi at once. With protocol swim all servers watch "
        "each other.",
        "With given S2 mean=1000 deviation=100 the last heartbeat of S2 came "
        "at the start, and the next one is sent an interval later.",
        "Phi is 0 until a server's first heartbeat, also after a restart of "
        "S1. If none comes within a minute, the silence counts from then on.",
        "After a pause, S1 reads the waiting heartbeats before it suspects "
        "anyone. If the pause took phi to its threshold, phi ignores every gap "
        "that the pause distorted; Akka and Cassandra discard only the long "
        "one. A shorter pause is learned as ordinary jitter, as in Akka.",
        "With SWIM, dead members are not probed. A member that is still up "
        "learns of its death from the ack to its own ping, which simplifies "
        "memberlist's gossip and state sync. Two sides of a network partition "
        "that have declared each other dead stay apart after it heals, until a "
        "server restarts. Serf adds periodic reconnects for that case; they "
        "are not simulated.",
    };
    about.corrections = {
        {"0.4.0", "pause", "phi ignores gaps caused by a long pause of S1"},
        {"0.4.0", "swim", "members that were declared dead are not probed"},
    };
    return {about, verbs(), dials, facts(), claims(), gauges()};
}

void addTo(Catalog& catalog) {
    catalog.add(std::make_unique<TopicOf<Topic>>(),
                explorer::of<Topic>({3,
                                     {{"beat", 2},
                                      {"time-out", 1},
                                      {"doubt", 1},
                                      {"probe", 4},
                                      {"bury", 1},
                                      {"crash", 1}},
                                     trials()}));
}

}  // namespace lockstep::detector
