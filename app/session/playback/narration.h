// SPDX-License-Identifier: GPL-3.0-or-later
// What a step's events come to in words: the one that matters most, and why.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "drawing/ink.h"
#include "kernel/step_words.h"
#include "kernel/timeline.h"
#include "lesson/view.h"

namespace lockstep::session {

struct Narration {
    std::string what;                           // one sentence
    std::string why;                            // the rest; may be empty
    const Event* event = nullptr;               // of the moment's events; null at the start
    bool breaksPromise = false;                 // that is what matters most
    std::shared_ptr<const Events> events = {};  // holds `event`, if the moment is gone
    const InvariantSpec* violated = nullptr;
};

using lockstep::mainEvent;
Narration narrate(const Moment& moment, Citations citations = Citations::keep);
// The step that a run is at; a promise that it breaks goes before its events.
Narration narrate(const Timeline& timeline, Citations citations = Citations::keep);
// The same for any step of the current branch, which it replays.
Narration narrateStep(const Timeline& timeline, Step step, Citations citations);

// True while the learner is asked to identify a flaw, which nothing on screen may then name.
bool hidesFlaws(const lesson::View& view);
bool isHidden(const Event* event, const lesson::View& view);
// Replaces the text of a hidden event.
inline constexpr const char* hiddenEventText = "Watch this step closely.";

// The color of the bar beside the narration. It only repeats what the sentence says.
drawing::Ink inkOf(const Narration& narration);

// The steps that the timeline marks because a flaw changed a decision, in order. In a long run,
// one mark stands for all the steps that are too close to tell apart.
std::vector<Step> flawedSteps(const Timeline& timeline);

// The earliest violation on the current branch, which may be after the current step.
std::optional<Break> firstViolation(const Timeline& timeline);
// "All 6 invariants hold", for a step at which none is violated.
std::string describeInvariants(const Timeline& timeline);

}  // namespace lockstep::session
