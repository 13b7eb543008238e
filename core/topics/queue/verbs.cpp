// SPDX-License-Identifier: GPL-3.0-or-later
#include "queue/calls.h"
#include "queue/events.h"
#include "queue/topic.h"
#include "requests/arrivals.h"

namespace lockstep::queue {
namespace {

// --- What arrives -----------------------------------------------------------

// [ask]
// The same work, at the same moment, in both ways.
void ask(World& world, Symbol key, bool hangs, const Playing& playing) {
    const Work work{++world.asked, key, hangs};
    world.queue.messages.pushBack({});
    if (world.runsCalls()) call(world, work, playing);
    if (world.runsQueue()) publish(world, work, playing);
}
// [ask]

void arrive(World& world, const Action&, const Playing& playing) {
    const Settings& settings = world.settings;
    Symbol key = Symbol::none;
    if (settings.keys) {
        const auto number = 1 + world.cluster.random.below(*settings.keys);
        key = world.setup->symbols.intern("k" + std::to_string(number));
    }
    const bool hangs = world.cluster.random.chance(settings.hangs);
    startArrivals(world);
    ask(world, key, hangs, playing);
}

// --- Poison -----------------------------------------------------------------

constexpr std::uint32_t mostNumber = 1'000'000'000;

std::string cannotPoison(const World& world, const Action& action) {
    if (action.n == 0 || action.n > mostNumber) {
        return "messages are numbered from 1";
    }
    return world.isPoisoned(action.n) ? "it always fails already" : "";
}

void poison(World& world, const Action& action, const Playing& playing) {
    auto& poisoned = world.poisoned;
    poisoned.insert(
        std::upper_bound(poisoned.begin(), poisoned.end(), action.n), action.n);
    say(playing, events.poisoned,
        "Number {message} always fails from now on, whoever works on it.",
        action.n);
}

std::string cannotCure(const World& world, const Action& action) {
    return world.isPoisoned(action.n) ? "" : "nothing is wrong with it";
}

void cure(World& world, const Action& action, const Playing& playing) {
    std::erase(world.poisoned, action.n);
    say(playing, events.cured, "Number {message} no longer fails.", action.n);
}

// --- What consumers and time do ---------------------------------------------

std::string noMessage(const World& world, ServerId consumer) {
    const std::string name = world.setup->name(consumer);
    if (!world.cluster.up(consumer)) return name + " is down";
    return world.queue.consumers[consumer.index].message == 0
               ? name + " has no message"
               : "";
}

std::string cannotFinish(const World& world, const Action& action) {
    const std::string why = noMessage(world, action.a);
    if (!why.empty()) return why;
    return world.queue.consumers[action.a.index].acknowledges
               ? "it acknowledges its message first"
               : "";
}

std::string cannotAcknowledge(const World& world, const Action& action) {
    const std::string why = noMessage(world, action.a);
    if (!why.empty()) return why;
    return world.queue.consumers[action.a.index].acknowledges
               ? ""
               : "it is still at work on its message";
}

bool isIn(const World& world, Number message, Message::State state) {
    return message >= 1 && message <= world.asked &&
           messageOf(world, message).state == state;
}

// By its number; the slot is where it is looked for first.
Slot callOf(const World& world, const Action& action) {
    return requests::slotOf(world.chain.calls, action.n, action.m);
}

std::string noCall(const World& world, const Action& action) {
    return callOf(world, action) == noSlot ? "there is no such call" : "";
}

std::string cannotCallOn(const World& world, const Action& action) {
    const Slot slot = callOf(world, action);
    if (slot == noSlot) return noCall(world, action);
    return world.chain.work.find(slot) ? "" : "it waits for a thread";
}

std::string cannotGiveUp(const World& world, const Action& action) {
    const Slot slot = callOf(world, action);
    if (slot == noSlot) return noCall(world, action);
    return world.chain.calls[slot].heard ? "its client waits no longer" : "";
}

}  // namespace

void startArrivals(World& world) {
    world.arrival = requests::arrivalTimer(world.cluster, world.cluster.random,
                                           world.settings.arrivals);
}

std::vector<DeclaredVerb<World>> verbs() {
    const std::vector<VerbArgument> message{{"N", Argument::number}};
    const std::vector<VerbArgument> consumer{{"W", Argument::server}};
    return {
        {QueueVerb::publish,
         "publish",
         {{"KEY", Argument::optionalWord}},
         "Ask for work",
         "Somebody calls the first stage, and sends the same to the queue.",
         [](World& world, const Action& action, const Playing& playing) {
             ask(world, symbolOf(action.n), false, playing);
         }},
        {QueueVerb::poison, "poison", message, "Poison a message …",
         "The N-th piece of work always fails.", poison, cannotPoison},
        {QueueVerb::cure, "cure", message, "Cure a message …",
         "The N-th piece of work fails no longer.", cure, cannotCure},
        {QueueVerb::redrive,
         "redrive",
         {},
         "Try the dead letters again",
         "All dead letters go back into the queue.",
         [](World& world, const Action&, const Playing& playing) {
             redrive(world, playing);
         },
         [](const World& world, const Action&) -> std::string {
             return world.queue.dead > 0 ? "" : "there are no dead letters";
         }},
        {QueueVerb::finish, "finish", consumer, "Finish the work",
         "The consumer is done with its message.",
         [](World& world, const Action& action, const Playing& playing) {
             finish(world, action.a, playing);
         },
         cannotFinish},
        {QueueVerb::acknowledge, "acknowledge", consumer, "Acknowledge",
         "The consumer tells the queue to forget its message.",
         [](World& world, const Action& action, const Playing& playing) {
             acknowledge(world, action.a, playing);
         },
         cannotAcknowledge},
        {QueueVerb::show, "expire", message, "End a visibility timeout …",
         "A message that a consumer has can be taken by others.",
         [](World& world, const Action& action, const Playing& playing) {
             show(world, action.n, playing);
         },
         [](const World& world, const Action& action) -> std::string {
             return isIn(world, action.n, Message::State::out)
                        ? ""
                        : "no consumer has this message";
         }},
        {QueueVerb::turnAway, "leave", message, "Wait for room no longer …",
         "The sender of a message gives up waiting for room in the queue.",
         [](World& world, const Action& action, const Playing& playing) {
             turnAway(world, action.n, playing);
         },
         [](const World& world, const Action& action) -> std::string {
             return isIn(world, action.n, Message::State::blocked)
                        ? ""
                        : "its sender does not wait";
         }},
        {QueueVerb::callOn, "call-on", message, "Finish a call's stage …",
         "The stage that works on a call is done and calls the next one, or "
         "answers.",
         [](World& world, const Action& action, const Playing& playing) {
             callOn(world, callOf(world, action), playing);
         },
         cannotCallOn},
        {QueueVerb::giveUp, "give-up", message, "Wait for a call no longer …",
         "The client of a call gives up.",
         [](World& world, const Action& action, const Playing& playing) {
             giveUp(world, callOf(world, action), playing);
         },
         cannotGiveUp},
        {QueueVerb::arrive,
         "arrive",
         {},
         "The next arrival",
         "What comes by itself comes now.",
         arrive},
    };
}

}  // namespace lockstep::queue
