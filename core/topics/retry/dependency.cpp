// SPDX-License-Identifier: GPL-3.0-or-later
#include "retry/dependency.h"

#include <utility>

#include "retry/client.h"
#include "retry/events.h"

namespace lockstep::retry {
namespace {

// The call whose key this one bears.
CallNumber keyOf(const World& world, CallNumber call) {
    const CallNumber other = world.effects[call - 1].keyOf;
    return other != 0 ? other : call;
}

// A key is forgotten after a while, so that the store does not grow for ever.
bool knowsKey(const World& world, CallNumber call) {
    const Effects& effects = world.effects[keyOf(world, call) - 1];
    if (!effects.hasKey || !effects.recorded) return false;
    const auto& expiry = world.settings.keyExpiry;
    return !expiry || world.cluster.now - *effects.recorded < *expiry;
}

void countEffect(World& world, CallNumber call, const Playing& playing) {
    Effects effects = world.effects[call - 1];
    ++world.done;
    if (effects.count > 0) {
        ++world.doneAgain;
        if (effects.hasKey) world.ghosts.step.doneTwice = call;
        say(playing, events.doneAgain,
            effects.hasKey
                ? "Call {call} is carried out again. The dependency does not "
                  "know its key."
                : "Call {call} is carried out again. For the dependency each "
                  "attempt is new.",
            call);
    }
    if (effects.count < 255) ++effects.count;
    world.effects.set(call - 1, effects);
}

const char* tellCrash(CrashAt crash, bool isUndone) {
    if (crash == CrashAt::before) {
        return "The dependency crashes before it carries out call {call}, and "
               "is back.";
    }
    if (crash == CrashAt::after) {
        return "The dependency has carried out call {call}, and crashes before "
               "it answers. It is back.";
    }
    return isUndone
               ? "The dependency crashes while it carries out call {call}. "
                 "Effect and key are one transaction, so neither is left."
               : "The dependency has carried out call {call}, and crashes "
                 "before it writes down its key. It is back.";
}

// [perform]
// For the dependency each attempt is a new request, unless it carries a key
// that it has written down. Then it does nothing, and sends the same reply
// again; for another request with that key it has an error (422). The answer,
// which a crash leaves unsent.
Answer perform(World& world, CallNumber call, Answer answer,
               const Playing& playing) {
    const bool hasKey = world.effects[call - 1].hasKey;
    if (!hasKey && world.settings.keyRequired) {
        say(playing, events.keyMissing,
            "Call {call} has no key. The dependency refuses it (400).", call);
        return Answer::permanent;
    }
    if (knowsKey(world, call)) {
        const bool isOther = keyOf(world, call) != call;
        say(playing, isOther ? events.mismatch : events.recognized,
            isOther ? "The dependency knows the key of call {call}, with other "
                      "content. It refuses the call (422)."
                    : "The dependency knows the key of call {call}. The call "
                      "was carried out before, so only the reply is sent "
                      "again.",
            call);
        return isOther ? Answer::permanent : answer;
    }
    const CrashAt crash = std::exchange(world.settings.crashAt, CrashAt::none);
    const bool isUndone = crash == CrashAt::between && hasKey &&
                          world.settings.keyStore == KeyStore::together;
    if (crash != CrashAt::before && !isUndone)
        countEffect(world, call, playing);
    if (hasKey && (crash == CrashAt::none || crash == CrashAt::after)) {
        Effects effects = world.effects[keyOf(world, call) - 1];
        effects.recorded = world.cluster.now;
        world.effects.set(keyOf(world, call) - 1, effects);
    }
    if (crash == CrashAt::none) return answer;
    say(playing, events.crashed, tellCrash(crash, isUndone), call);
    return Answer::lost;
}
// [perform]

bool servesInTurn(const World& world) {
    return world.settings.service.has_value();
}

// [push-back]
// An error that may go away, and what the dependency asks for with it.
Answer drawError(World& world) {
    if (world.cluster.random.chance(world.settings.forbidden))
        return Answer::forbidden;
    return world.settings.rest ? Answer::pushedBack : Answer::error;
}
// [push-back]

// How an attempt ends that the dependency gets to.
Answer drawAnswer(World& world) {
    Random& random = world.cluster.random;
    if (!random.chance(world.settings.errors)) {
        return random.chance(world.settings.lostReplies) ? Answer::lost
                                                         : Answer::success;
    }
    return random.chance(world.settings.permanent) ? Answer::permanent
                                                   : drawError(world);
}

void serveNext(World& world) {
    world.served.stop();
    const bool works =
        world.health != Health::hangs && world.health != Health::down;
    if (world.firstWaiting == noSlot || !works || !servesInTurn(world)) return;
    world.served = world.cluster.after(*world.settings.service);
}

void tellClient(World& world, Slot slot, Answer answer,
                const Playing& playing) {
    if (answer == Answer::pushedBack) {
        hearPushBack(world, slot, *world.settings.rest, playing);
    } else {
        hear(world, slot, answer, playing);
    }
}

// [conflict]
// Another attempt of the same call is being served right now: with a key the
// dependency sees that, and refuses (409).
bool isBeingServed(const World& world, CallNumber call) {
    const Slot first = world.firstWaiting;
    return world.effects[call - 1].hasKey && first != noSlot &&
           world.served.running &&
           keyOf(world, world.attempts[first].call) == keyOf(world, call);
}
// [conflict]

void enqueue(World& world, Slot slot, const Playing& playing) {
    if (isBeingServed(world, world.attempts[slot].call)) {
        say(playing, events.conflict,
            "Attempt {attempt} of call {call} is refused (409). The dependency "
            "is still carrying out the call.",
            world.attempts[slot].number, world.attempts[slot].call);
        tellClient(world, slot, Answer::error, playing);
        return;
    }
    const auto& limit = world.settings.queue;
    if (limit && world.waiting > *limit) {
        say(playing, events.dropped,
            "Attempt {attempt} of call {call} is dropped. The dependency's "
            "queue is full.",
            world.attempts[slot].number, world.attempts[slot].call);
        tellClient(world, slot, drawError(world), playing);
        return;
    }
    Attempt attempt = world.attempts[slot];
    attempt.atDependency = true;
    world.attempts.set(slot, attempt);
    requests::enqueue(world.attempts, world, slot);
    if (world.waiting == 1) serveNext(world);
}

// The attempt is at the dependency no more.
Attempt leave(World& world, Slot slot) {
    Attempt attempt = world.attempts[slot];
    attempt.atDependency = false;
    world.attempts.set(slot, attempt);
    return attempt;
}

Slot takeFirst(World& world) {
    const Slot slot = world.firstWaiting;
    requests::leaveQueue(world.attempts, world, slot);
    return slot;
}

// What waits is refused when the dependency goes down.
void refuseAll(World& world, const Playing& playing) {
    while (world.firstWaiting != noSlot) {
        const Slot slot = takeFirst(world);
        if (leave(world, slot).abandoned) {
            giveBack(world, slot);
        } else {
            hear(world, slot, Answer::error, playing);
        }
    }
}

}  // namespace

Health seenHealth(const World& world) {
    const bool answers = servesInTurn(world) || world.settings.errors != 0;
    if (world.health == Health::byHand && answers) return Health::up;
    return world.health;
}

void giveBack(World& world, Slot slot) {
    world.timeouts.remove(slot);
    world.attempts.giveBack(slot);
}

// [take]
void take(World& world, Slot attempt, const Playing& playing) {
    switch (world.health) {
        case Health::down: hear(world, attempt, Answer::error, playing); return;
        case Health::byHand:
        case Health::up:
        case Health::hangs:
            if (servesInTurn(world)) {
                enqueue(world, attempt, playing);
            } else if (world.health == Health::up ||
                       world.settings.errors != 0) {
                answerAttempt(world, attempt, drawAnswer(world), playing);
            }
            return;
        case Health::elsewhere: {
            Attempt handed = world.attempts[attempt];
            handed.atDependency = true;
            world.attempts.set(attempt, handed);
            world.handedOn = attempt;
            return;
        }
    }
}
// [take]

// [answer]
void answerAttempt(World& world, Slot slot, Answer answer,
                   const Playing& playing) {
    Attempt attempt = leave(world, slot);
    const bool done = answer == Answer::success || answer == Answer::lost;
    const bool isSent = world.settings.crashAt == CrashAt::none;
    if (done) answer = perform(world, attempt.call, answer, playing);
    if (attempt.abandoned) {
        ++world.wasted;
        say(playing, events.wasted,
            "Attempt {attempt} of call {call} is served in vain. Its caller "
            "has given up.",
            attempt.number, attempt.call);
        giveBack(world, slot);
        return;
    }
    if (answer != Answer::lost) {
        tellClient(world, slot, answer, playing);
        return;
    }
    if (isSent) {
        say(playing, events.replyLost,
            "The reply to attempt {attempt} of call {call} is lost. The call "
            "was carried out, but its client does not know.",
            attempt.number, attempt.call);
    }
    attempt.replyLost = true;
    world.attempts.set(slot, attempt);
    // Without a timeout the client learns that its connection broke.
    if (!world.settings.timeout) hear(world, slot, answer, playing);
}
// [answer]

void turnAway(World& world, Slot slot, Answer answer, const Playing& playing) {
    leave(world, slot);
    heed(world, slot, answer, playing);
}

// [serve]
// It serves what comes, in order, even for a caller who gave up long ago. So
// retries can keep it busy with work that nobody wants any more.
void serveOne(World& world, const Playing& playing) {
    const Slot slot = takeFirst(world);
    serveNext(world);
    answerAttempt(world, slot, drawAnswer(world), playing);
}
// [serve]

void setHealth(World& world, Health health, const Playing& playing) {
    world.health = health;
    if (health == Health::down) {
        say(playing, events.wentDown,
            "The dependency goes down. Attempts that reach it fail at once.");
        refuseAll(world, playing);
    } else if (health == Health::hangs) {
        say(playing, events.hung, "The dependency hangs. It answers nobody.");
    } else {
        say(playing, events.cameUp, "The dependency is up.");
    }
    serveNext(world);
}

}  // namespace lockstep::retry
