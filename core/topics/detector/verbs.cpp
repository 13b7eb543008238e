// SPDX-License-Identifier: GPL-3.0-or-later
// What can be done to the servers, and what they do when their time has come.
#include "base/message.h"
#include "detector/events.h"
#include "detector/generals.h"
#include "detector/heartbeats.h"
#include "detector/lease.h"
#include "detector/swim.h"
#include "detector/topic.h"

namespace lockstep::detector {
namespace {

std::string doesNotAct(const World& world, ServerId id) {
    if (!world.cluster.up(id))
        return text::message("{server} is down",
                             {{"server", world.setup->label(id)}});
    return world.paused(id)
               ? text::message("{server} is paused",
                               {{"server", world.setup->label(id)}})
               : "";
}

// --- Pauses -----------------------------------------------------------------

// [pause]
// During a long garbage collection or a virtual machine migration, a process
// stops running and does not notice that time is passing.
void pause(World& world, const Action& action, const Playing& playing) {
    const auto text = world.setup->symbols.text(symbolOf(action.n));
    const Duration length = parseDuration(text).value_or(Duration{});
    world.at(action.a).pause = world.cluster.after(length);
    say(playing, events.paused,
        "{server} pauses for {time}. It has not crashed, but it cannot send or "
        "process messages.",
        action.a, length);
}

// The process first reads the messages that arrived during the pause.
void resume(World& world, const Action& action, const Playing& playing) {
    Server& server = world.at(action.a);
    server.pause.stop();
    server.steady = world.cluster.now;
    say(playing, events.resumed,
        server.unread.empty()
            ? Sentence("{server} resumes, unaware that it was paused.")
            : "{server} resumes, unaware that it was paused. It first reads "
              "the messages that arrived in the meantime.",
        action.a, static_cast<std::uint32_t>(server.unread.size()));
    for (const auto& packet : server.unread)
        Topic::receive(world, packet, playing);
    // Cleared last, so that the detectors can tell which messages were delayed.
    server.unread.clear();
}
// [pause]

std::string cannotPause(const World& world, const Action& action) {
    const auto text = world.setup->symbols.text(symbolOf(action.n));
    if (!parseDuration(text)) return "pause needs a duration, such as 3 s";
    return doesNotAct(world, action.a);
}

// --- Heartbeats -------------------------------------------------------------

std::string cannotBeat(const World& world, const Action& action) {
    if (!world.isHeartbeat())
        return "this protocol has no heartbeats; set protocol heartbeat";
    if (action.a == watcher)
        return text::message(
            "{server} is the monitor, so it sends no heartbeats",
            {{"server", world.setup->label(watcher)}});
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
    return doubt.suspects
               ? text::message("{server} is already suspected",
                               {{"server", world.setup->label(action.a)}})
               : text::message("{monitor} is not monitoring {server}",
                               {{"monitor", world.setup->label(watcher)},
                                {"server", world.setup->label(action.a)}});
}

// --- SWIM -------------------------------------------------------------------

std::string cannotProbe(const World& world, const Action& action) {
    if (!world.isSwim()) return "only SWIM sends pings; set protocol swim";
    return doesNotAct(world, action.a);
}

std::string doesNotSuspect(const World& world, const Action& action) {
    const auto& members = world.at(action.a).members;
    const bool suspects = action.b.index < members.size() &&
                          members[action.b.index].suspicion.running;
    if (suspects) return doesNotAct(world, action.a);
    return text::message("{server} does not suspect {other}",
                         {{"server", world.setup->label(action.a)},
                          {"other", world.setup->label(action.b)}});
}

// --- The two generals -------------------------------------------------------

const char* const noGenerals = "there are no generals; set protocol generals";

std::string cannotPropose(const World& world, const Action&) {
    return world.isGenerals() ? doesNotAct(world, commander) : noGenerals;
}

std::string cannotDecide(const World& world, const Action&) {
    if (!world.isGenerals()) return noGenerals;
    return world.campaign.dawn.running
               ? ""
               : "no attack is planned; propose one first";
}

// --- Leases -----------------------------------------------------------------

const char* const noLeases = "there is no lock service; set protocol lease";

std::string isNoActiveClient(const World& world, const Action& action) {
    if (!world.isLease()) return noLeases;
    if (!isClient(action.a))
        return text::message("{server} is not a client",
                             {{"server", world.setup->label(action.a)}});
    return doesNotAct(world, action.a);
}

std::string cannotExpire(const World& world, const Action&) {
    if (!world.isLease()) return noLeases;
    return world.lock.holder ? doesNotAct(world, lockServer)
                             : "no client holds the lease";
}

std::string cannotWrite(const World& world, const Action& action) {
    std::string why = isNoActiveClient(world, action);
    if (!why.empty()) return why;
    const Client& client = world.at(action.a).client;
    if (client.write.running)
        return text::message("{client} is already preparing a write",
                             {{"client", world.setup->label(action.a)}});
    if (client.hasLeaseAt(world.cluster.now)) return {};
    return text::message("{client} has no valid lease; acquire one first",
                         {{"client", world.setup->label(action.a)}});
}

std::string cannotSendWrite(const World& world, const Action& action) {
    std::string why = isNoActiveClient(world, action);
    if (!why.empty() || world.at(action.a).client.write.running) return why;
    return text::message("{client} has not prepared a write",
                         {{"client", world.setup->label(action.a)}});
}

template <void (*Rule)(World&, const Playing&)>
void playRule(World& world, const Action&, const Playing& playing) {
    Rule(world, playing);
}

template <void (*Rule)(World&, ServerId, const Playing&)>
void playAtServer(World& world, const Action& action, const Playing& playing) {
    Rule(world, action.a, playing);
}

const std::vector<VerbArgument> ofServer{{"S", Argument::server}};

std::vector<DeclaredVerb<World>> generalsAndLeaseVerbs() {
    return {
        {DetectorVerb::propose,
         "propose",
         {},
         "Propose an attack",
         "The first general sends the plan, which starts a new attempt.",
         playRule<proposeAttack>,
         cannotPropose},
        {DetectorVerb::decide,
         "decide",
         {},
         "Skip to dawn",
         "Each general decides now whether to attack.",
         playRule<decideAtDawn>,
         cannotDecide},
        {DetectorVerb::acquire, "acquire", ofServer, "Request the lease",
         "The client asks the lock service to grant or renew the lease.",
         playAtServer<requestLease>, isNoActiveClient},
        {DetectorVerb::expire,
         "expire",
         {},
         "Expire the lease",
         "The lease expires now, as if the lock service's clock had jumped "
         "forward.",
         playRule<expireLease>,
         cannotExpire},
        {DetectorVerb::write, "write", ofServer, "Start a write",
         "The client checks its lease, and sends a write to storage 500 ms "
         "later.",
         playAtServer<beginWrite>, cannotWrite},
        {DetectorVerb::sendWrite, "send-write", ofServer, "Send the write now",
         "The client sends the write that it has prepared.",
         playAtServer<sendWrite>, cannotSendWrite},
    };
}

std::vector<DeclaredVerb<World>> detectorVerbs() {
    using enum DetectorVerb;
    return {
        {DetectorVerb::pause,
         "pause",
         {{"S", Argument::server},
          {"3 s", Argument::duration,
           [](Inputs& in) { in.duration("Duration", 3, "s"); }}},
         "Pause…",
         "The server stops running without crashing, as in a long garbage "
         "collection.",
         detector::pause,
         cannotPause},
        {DetectorVerb::resume, "resume", ofServer, "Resume",
         "The server resumes and reads the messages that arrived during the "
         "pause.",
         detector::resume,
         [](const World& world, const Action& action) -> std::string {
             if (world.paused(action.a)) return {};
             return text::message("{server} is not paused",
                                  {{"server", world.setup->label(action.a)}});
         }},
        {beat, "beat", ofServer, "Send a heartbeat",
         "The server sends a heartbeat to the monitor now.",
         playAtServer<sendHeartbeat>, cannotBeat},
        {timeOut, "time-out", ofServer, "Expire the timeout",
         "The monitor suspects the server now, as if the timeout had expired.",
         giveUp<Detector::timeout>, doesNotWait<Detector::timeout>},
        {doubt, "doubt", ofServer, "Trigger the phi detector",
         "The monitor suspects the server now, as if phi had reached the "
         "threshold.",
         giveUp<Detector::phi>, doesNotWait<Detector::phi>},
        {probe, "probe", ofServer, "Continue probing",
         "The SWIM member takes its next step: it starts an indirect probe, "
         "suspects its target, or pings the next member.",
         playAtServer<goOnProbing>, cannotProbe},
        {bury,
         "bury",
         {{"S", Argument::server},
          {"OTHER", Argument::server,
           [](Inputs& in) { in.server("Suspected member"); }}},
         "Declare a member dead",
         "The SWIM member declares a suspected member dead, as if the "
         "suspicion had timed out.",
         [](World& world, const Action& action, const Playing& playing) {
             declareDead(world, action.a, action.b, playing);
         },
         doesNotSuspect},
    };
}

}  // namespace

std::vector<DeclaredVerb<World>> verbs() {
    auto all = detectorVerbs();
    for (auto& verb : generalsAndLeaseVerbs())
        all.push_back(std::move(verb));
    return all;
}

}  // namespace lockstep::detector
