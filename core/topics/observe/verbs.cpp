// SPDX-License-Identifier: GPL-3.0-or-later
// What the user does, and what the clock does.
#include "base/message.h"
#include "observe/events.h"
#include "observe/recorded.h"
#include "observe/shop.h"
#include "observe/topic.h"

namespace lockstep::observe {
namespace {

std::string isElsewhere(const World& world) {
    return world.isRecorded() ? "this run replays imported traces" : "";
}

std::string cannotRequest(const World& world, const Action&) {
    const std::string why = isElsewhere(world);
    if (!why.empty()) return why;
    return world.cluster.up(front) ? ""
                                   : world.setup->label(front) + " is down";
}

std::string cannotArrive(const World& world, const Action& action) {
    if (!world.settings.arrivals) return "the arrivals setting is none";
    return cannotRequest(world, action);
}

template <auto Agenda>
std::string notDue(const World& world, const Action& action) {
    const Slot slot = requests::slotOf(world.visits, action.n);
    if (slot != noSlot && (world.*Agenda).find(slot)) return {};
    return text::message("call {call} has no such step pending",
                         {{"call", action.n}});
}

template <auto Agenda>
std::string notRecorded(const World& world, const Action& action) {
    if (action.n > 0 && (world.*Agenda).find(action.n - 1)) return {};
    return text::message("recorded span {span} is not due",
                         {{"span", action.n}});
}

void playTryOut(World& world, const Action&, const Playing& playing) {
    const bool longOnly = world.flaws.has(Flaw::longWindowOnly);
    const Random random(world.cluster.random.next());
    world.score = tryOut(world.alerting, longOnly, random);
    if (longOnly && playing.events &&
        world.score != tryOut(world.alerting, false, random)) {
        say(playing, events.triedOut,
            {Flaw::longWindowOnly,
             "In ten simulated days, the alert detects {found} of {incidents} "
             "significant incidents. False alarms: {number}. A correct alert "
             "would score differently, because it also checks the short "
             "windows."},
            world.score.found, world.score.incidents, world.score.falsePages);
        return;
    }
    say(playing, events.triedOut,
        "In ten simulated days, the alert detects {found} of {incidents} "
        "significant incidents. False alarms: {number}.",
        world.score.found, world.score.incidents, world.score.falsePages);
}

const std::vector<VerbArgument> nothing;
const std::vector<VerbArgument> ofCall{
    {"N", Argument::number, [](Inputs& in) { in.id("Call"); }}};
const std::vector<VerbArgument> ofSpan{
    {"N", Argument::number, [](Inputs& in) { in.id("Span"); }}};

}  // namespace

std::vector<DeclaredVerb<World>> verbs() {
    return {
        {ShopVerb::request, "request", nothing, "Send a request",
         "A user sends a purchase request to the front service.",
         [](World& world, const Action&, const Playing& playing) {
             request(world, playing);
         },
         cannotRequest},
        {ShopVerb::tryOut, "try-out", nothing, "Test the alert",
         "Tests the alert on ten simulated days with four significant and two "
         "minor incidents.",
         playTryOut},
        {ShopVerb::arrive, "arrive", nothing, "Send the next request now",
         "Sends the next randomly timed request immediately.",
         [](World& world, const Action&, const Playing& playing) {
             request(world, playing);
             startArrivals(world);
         },
         cannotArrive},
        {ShopVerb::work, "work", ofCall, "Finish processing…",
         "The service that is handling call N finishes its current step.",
         [](World& world, const Action& action, const Playing& playing) {
             goOn(world, requests::slotOf(world.visits, action.n), playing);
         },
         notDue<&World::work>},
        {ShopVerb::giveUp, "give-up", ofCall, "Time out…",
         "The service that is handling call N times out waiting for a "
         "response.",
         [](World& world, const Action& action, const Playing& playing) {
             giveUp(world, requests::slotOf(world.visits, action.n), playing);
         },
         notDue<&World::timeouts>},
        {ShopVerb::begin, "begin", ofSpan, "Start a recorded span…",
         "Recorded span N starts.",
         [](World& world, const Action& action, const Playing& playing) {
             beginRecorded(world, action.n - 1, playing);
         },
         notRecorded<&World::begins>},
        {ShopVerb::end, "end", ofSpan, "End a recorded span…",
         "Recorded span N ends.",
         [](World& world, const Action& action, const Playing& playing) {
             endRecorded(world, action.n - 1, playing);
         },
         notRecorded<&World::ends>},
        {ShopVerb::watch, "watch", nothing, "Evaluate the alert now",
         "Evaluates the alerting rule. This also happens after each request, "
         "and every 10 seconds while an alert is pending or firing.",
         [](World& world, const Action&, const Playing& playing) {
             watch(world, playing);
         }},
    };
}

}  // namespace lockstep::observe
