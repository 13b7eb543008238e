// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a flaw secret while a lesson asks which flaw is on.
#pragma once

#include <algorithm>

#include "kernel/event.h"
#include "lesson/view.h"

namespace lockstep::session {

// True while the learner is asked to identify a flaw, which nothing on screen may then name.
inline bool hidesFlaws(const lesson::View& view) {
    return std::any_of(view.hiddenFacts.begin(), view.hiddenFacts.end(),
                       [](const lesson::Reference& fact) { return fact.name == "flaws"; });
}

inline bool isHidden(const Event* event, const lesson::View& view) {
    return event && event->sentence.flaw && hidesFlaws(view);
}

// Replaces the text of a hidden event.
inline constexpr const char* hiddenEventText = "Watch this step closely.";

}  // namespace lockstep::session
