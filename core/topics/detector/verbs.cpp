// SPDX-License-Identifier: GPL-3.0-or-later
// What can be done to the servers, and what they do when their time has come.
#include "detector/events.h"
#include "detector/heartbeats.h"
#include "detector/swim.h"
#include "detector/topic.h"

namespace lockstep::detector {
namespace {

std::string nameOf(const World& world, ServerId id) {
    return world.setup->name(id);
}

std::string doesNotAct(const World& world, ServerId id) {
    if (!world.cluster.up(id)) return nameOf(world, id) + " is down";
    return world.paused(id) ? nameOf(world, id) + " is paused" : "";
}

// --- Pauses -----------------------------------------------------------------

// [pause]
// A long garbage collection, a laptop that is closed, a virtual machine that
// moves: the process stands still and does not notice.
void pause(World& world, const Action& action, const Playing& playing) {
    const auto text = world.setup->symbols.text(symbolOf(action.n));
    const Duration length = parseDuration(text).value_or(Duration{});
    world.at(action.a).pause = world.cluster.after(length);
    say(playing, events.paused,
        "{server} pauses for {time}. It is up, but neither sends nor answers.",
        action.a, length);
}

// It reads first what has come meanwhile.
void resume(World& world, const Action& action, const Playing& playing) {
    Server& server = world.at(action.a);
    server.pause.stop();
    server.steady = world.cluster.now;
    say(playing, events.resumed,
        "{server} goes on as if nothing had happened. It reads {count} "
        "messages that came meanwhile.",
        action.a, static_cast<std::uint32_t>(server.unread.size()));
    for (const auto& packet : server.unread)
        Topic::receive(world, packet, playing);
    // Cleared last, so that the detectors can tell which messages were delayed.
    server.unread.clear();
}
// [pause]

std::string cannotPause(const World& world, const Action& action) {
    const auto text = world.setup->symbols.text(symbolOf(action.n));
    if (!parseDuration(text)) return "a pause takes a time, such as 3 s";
    return doesNotAct(world, action.a);
}

// --- Heartbeats -------------------------------------------------------------

std::string cannotBeat(const World& world, const Action& action) {
    if (world.isSwim()) return "with SWIM there are no heartbeats";
    if (action.a == watcher)
        return nameOf(world, watcher) + " only listens to heartbeats";
    return doesNotAct(world, action.a);
}

template <Detector by>
void giveUp(World& world, const Action& action, const Playing& playing) {
    suspect(world, action.a, by, playing);
}

template <Detector by>
std::string doesNotWait(const World& world, const Action& action) {
    const Doubt& doubt = world.watch(action.a).by(by);
    if (doubt.patience.running) return doesNotAct(world, watcher);
    return doubt.suspects ? nameOf(world, action.a) + " is suspected already"
                          : nameOf(world, watcher) + " does not wait for " +
                                nameOf(world, action.a);
}

// --- SWIM -------------------------------------------------------------------

std::string cannotProbe(const World& world, const Action& action) {
    if (!world.isSwim()) return "only SWIM pings; set protocol swim";
    return doesNotAct(world, action.a);
}

std::string doesNotSuspect(const World& world, const Action& action) {
    const auto& members = world.at(action.a).members;
    const bool suspects = action.b.index < members.size() &&
                          members[action.b.index].suspicion.running;
    if (suspects) return doesNotAct(world, action.a);
    return nameOf(world, action.a) + " does not suspect " +
           nameOf(world, action.b);
}

const std::vector<VerbArgument> ofServer{{"S", Argument::server}};

}  // namespace

std::vector<DeclaredVerb<World>> verbs() {
    using enum DetectorVerb;
    return {
        {DetectorVerb::pause,
         "pause",
         {{"S", Argument::server}, {"3 s", Argument::duration}},
         "Pause …",
         "It stays up, but neither sends nor answers, as in a long garbage "
         "collection.",
         detector::pause,
         cannotPause},
        {DetectorVerb::resume, "resume", ofServer, "End the pause",
         "It goes on, and reads what has come meanwhile.", detector::resume,
         [](const World& world, const Action& action) -> std::string {
             if (world.paused(action.a)) return {};
             return nameOf(world, action.a) + " is not paused";
         }},
        {beat, "beat", ofServer, "Send a heartbeat",
         "It tells S1 that it is there.",
         [](World& world, const Action& action, const Playing& playing) {
             sendHeartbeat(world, action.a, playing);
         },
         cannotBeat},
        {timeOut, "time-out", ofServer, "Let the timeout suspect it",
         "S1 stops waiting, as if the timeout were over.",
         giveUp<Detector::timeout>, doesNotWait<Detector::timeout>},
        {doubt, "doubt", ofServer, "Let phi suspect it",
         "S1 stops waiting, as if phi had reached its threshold.",
         giveUp<Detector::phi>, doesNotWait<Detector::phi>},
        {probe, "probe", ofServer, "Go on probing",
         "With SWIM: it asks others about a server that does not answer, "
         "suspects it, or pings the next.",
         [](World& world, const Action& action, const Playing& playing) {
             goOnProbing(world, action.a, playing);
         },
         cannotProbe},
        {bury,
         "bury",
         {{"S", Argument::server}, {"OTHER", Argument::server}},
         "Declare it dead",
         "With SWIM: a suspicion has lasted long enough.",
         [](World& world, const Action& action, const Playing& playing) {
             declareDead(world, action.a, action.b, playing);
         },
         doesNotSuspect},
    };
}

}  // namespace lockstep::detector
