// SPDX-License-Identifier: GPL-3.0-or-later
#include "retry/flaw_narration.h"

#include "retry/events.h"

namespace lockstep::retry {
namespace {

bool isFinal(Answer answer) {
    return answer == Answer::permanent || answer == Answer::forbidden;
}

}  // namespace

void sayBackoff(const World& world, const Call& call, Answer answer,
                Duration delay, bool isPushback, const Playing& playing) {
    if (!playing.events) return;
    const Settings& settings = world.settings;
    const bool wantsJitter = !isPushback && settings.jitter != Jitter::none;
    if (isFinal(answer)) {
        say(playing, events.backsOff,
            {Flaw::allErrors,
             "Call {call} backs off for {delay} before attempt {next}, "
             "although the error is not retryable. A correct client would give "
             "up."},
            call.number, delay, call.attempts + 1);
    } else if (!isPushback && delay > settings.cap) {
        say(playing, events.backsOff,
            {Flaw::noCap,
             "Call {call} backs off for {delay} before attempt {next}, "
             "ignoring the cap. A correct client would wait at most {cap}."},
            call.number, delay, call.attempts + 1, settings.cap);
    } else if (wantsJitter && world.has(Flaw::noJitter)) {
        say(playing, events.backsOff,
            {Flaw::noJitter,
             "Call {call} backs off for exactly {delay} before attempt {next}. "
             "A correct client would add jitter, so that clients that fail "
             "together do not retry together."},
            call.number, delay, call.attempts + 1);
    } else {
        // rule: retry/policy#backoff
        say(playing, events.backsOff,
            "Call {call} backs off for {delay} before attempt {next}.",
            call.number, delay, call.attempts + 1);
    }
}

void sayIfErrorIgnored(const Call& call, Answer answer,
                       const Playing& playing) {
    if (!isFinal(answer)) return;
    say(playing, events.errorIgnored,
        {Flaw::allErrors,
         "Call {call} keeps hedging, although the error is not retryable. A "
         "correct client would send no more attempts."},
        call.number);
}

}  // namespace lockstep::retry
