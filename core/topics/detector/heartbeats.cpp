// SPDX-License-Identifier: GPL-3.0-or-later
#include "detector/heartbeats.h"

#include "detector/events.h"
#include "detector/phi.h"
#include "detector/score.h"

namespace lockstep::detector {
namespace {

// [timeout]
// The simplest detector suspects a server after a fixed period of silence,
// regardless of how regular its heartbeats have been.
Duration timeoutOf(const World& world) {
    const bool hasty = world.flaws.has(Flaw::hastyTimeout);
    return hasty ? world.settings.interval : world.settings.timeout;
}
// [timeout]

Duration patienceOf(const World& world, const Watch& watch, Detector by) {
    if (by == Detector::timeout) return timeoutOf(world);
    const Duration first =
        watch.heard.empty() ? firstHeartbeatWait : Duration{};
    return first + silenceFor(thresholdOf(world.settings),
                              gapsOf(watch, world.settings));
}

// From the last heartbeat on.
void wait(World& world, Watch& watch, Detector by, const Playing& playing) {
    Doubt& doubt = watch.by(by);
    if (playing.exploring) {
        doubt.patience.running = true;
        return;
    }
    const Duration patience = patienceOf(world, watch, by);
    const Time last = watch.last();
    doubt.patience = {true, last, last + patience, world.cluster.nextOrder++};
}

// [bootstrap]
// Until it has measured a gap, the monitor assumes a mean of one interval and a
// standard deviation of a quarter of that (Akka's first-heartbeat-estimate).
void guess(Watch& watch, Duration mean, Duration deviation) {
    watch.gaps = {};
    watch.gaps.pushBack(mean - deviation);
    watch.gaps.pushBack(mean + deviation);
}
// [bootstrap]

// [forget-outages]
// Like Akka, phi ignores a gap that takes it to the threshold, because that gap
// would make the next outage look normal. This includes S1's own long pause.
// The heartbeats that S1 then reads all at once are no better as samples.
bool isReadLate(const World& world, ServerId server) {
    if (world.at(watcher).unread.empty()) return false;
    const Watch& watch = world.watch(server);
    if (watch.heard.empty()) return true;
    if (watch.last() == world.cluster.now) return watch.heard.back().readLate;
    return phiOf(world, server) >= thresholdOf(world.settings);
}

void learn(World& world, Watch& watch, bool readLate, const Playing& playing) {
    if (watch.heard.empty()) {
        const Duration interval = world.settings.interval;
        guess(watch, interval, interval / 4);
        return;
    }
    const bool isOutage = watch.by(Detector::phi).suspects;
    const bool isOwnPause = readLate || watch.heard.back().readLate;
    if (isOutage || isOwnPause || playing.exploring) return;
    watch.gaps.pushBack(world.cluster.now - watch.last());
}
// [forget-outages]

void sayTimedOut(const World& world, ServerId server, Duration silence,
                 Outbox<Message>& out) {
    if (silence >= timeoutOf(world) && silence < world.settings.timeout) {
        out.say(events.suspectedByTimeout,
                {Flaw::hastyTimeout,
                 "The timeout detector suspects {server} as soon as a "
                 "heartbeat is due. {watcher} has waited only {silence}, "
                 "whereas a correct detector would wait {timeout}."},
                server, watcher, silence, world.settings.timeout);
    } else {
        out.say(events.suspectedByTimeout,
                "The timeout detector suspects {server}. {watcher} has "
                "received no heartbeat from it for {silence}.",
                server, watcher, silence);
    }
}

}  // namespace

void startWatching(World& world, const Playing& playing) {
    for (const ServerId id : world.cluster.servers()) {
        Watch& watch = world.watch(id);
        watch = {};
        watch.since = world.cluster.now;
        if (id == watcher) continue;
        for (const Detector by : heartbeatDetectors)
            wait(world, watch, by, playing);
    }
}

void knowGaps(World& world, ServerId server, Duration mean,
              Duration deviation) {
    Watch& watch = world.watch(server);
    guess(watch, mean, deviation);
    watch.heard.pushBack({world.cluster.now, guessedGaps, false});
    for (const Detector by : heartbeatDetectors)
        wait(world, watch, by, {});
}

// [heartbeat]
void sendHeartbeat(World& world, ServerId server, const Playing& playing) {
    Outbox<Message> out(world.cluster, server, playing);
    Server& sender = world.at(server);
    out.send(watcher, Heartbeat{++sender.beats});
    out.restart(sender.beat, world.settings.interval);
    out.say(events.beat, "{server} sends a heartbeat to the monitor.", server);
}
// [heartbeat]

// [hear]
// A heartbeat clears any suspicion and restarts the timers of both detectors.
void hearHeartbeat(World& world, ServerId server, const Playing& playing) {
    Watch& watch = world.watch(server);
    const Duration silence = world.cluster.now - watch.last();
    const bool anew =
        watch.heard.empty() || world.at(server).started > watch.last();
    const bool readLate = isReadLate(world, server);
    learn(world, watch, readLate, playing);
    const auto known = static_cast<std::uint32_t>(watch.gaps.size());
    if (!playing.exploring || watch.heard.empty())
        watch.heard.pushBack({world.cluster.now, known, anew, readLate});
    bool suspected = false;
    for (const Detector by : heartbeatDetectors) {
        Doubt& doubt = watch.by(by);
        if (doubt.suspects) noteTrust(world, by, server);
        suspected = suspected || doubt.suspects;
        doubt.suspects = false;
        wait(world, watch, by, playing);
    }
    Outbox<Message> out(world.cluster, watcher, playing);
    if (suspected) {
        out.say(events.trusted,
                "{watcher} receives a heartbeat from {server} and trusts it "
                "again. The silence lasted {silence}.",
                watcher, server, silence);
    } else if (readLate) {
        out.say(
            events.heard,
            "{watcher} reads a heartbeat from {server} that arrived during "
            "its own pause. The phi detector does not learn from its timing.",
            watcher, server);
    } else {
        out.say(events.heard, "{watcher} receives a heartbeat from {server}.",
                watcher, server);
    }
}
// [hear]

// [suspect]
void suspect(World& world, ServerId server, Detector by,
             const Playing& playing) {
    Watch& watch = world.watch(server);
    Doubt& doubt = watch.by(by);
    doubt.patience.running = false;
    doubt.suspects = true;
    noteSuspicion(world, by, server);
    Outbox<Message> out(world.cluster, watcher, playing);
    const Duration silence = world.cluster.now - watch.last();
    if (by == Detector::timeout) {
        sayTimedOut(world, server, silence, out);
    } else if (watch.heard.empty()) {
        out.say(events.suspectedByPhi,
                "The phi detector suspects {server}. {watcher} has waited "
                "{silence} for its first heartbeat.",
                server, watcher, silence);
    } else if (!watch.by(Detector::timeout).suspects) {
        out.say(events.suspectedByPhi,
                "The phi detector suspects {server}, but the timeout detector "
                "still trusts it. Given the gaps that {watcher} has measured, "
                "a silence of {silence} is very unlikely.",
                server, watcher, silence);
    } else {
        out.say(
            events.suspectedByPhi,
            "The phi detector suspects {server}. Given the gaps that {watcher} "
            "has measured, a silence of {silence} is very unlikely.",
            server, watcher, silence);
    }
}
// [suspect]

void waitAnew(World& world, const Playing& playing) {
    for (const ServerId id : world.cluster.servers()) {
        if (id == watcher || !world.cluster.up(watcher)) continue;
        for (const Detector by : heartbeatDetectors) {
            Watch& watch = world.watch(id);
            if (!watch.by(by).suspects) wait(world, watch, by, playing);
        }
    }
}

}  // namespace lockstep::detector
