// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/run/run_queries.h"

namespace lockstep::session {

std::vector<Step> flawedSteps(const Timeline& timeline) {
    constexpr Step maxMarks = 200;
    const Step gap = timeline.stepCount() / maxMarks;
    std::vector<Step> steps;
    for (const Mark& mark : timeline.flawMarks())
        if (steps.empty() || mark.step > steps.back() + gap) steps.push_back(mark.step);
    return steps;
}

std::optional<Break> firstViolation(const Timeline& timeline) {
    std::optional<Break> first;
    for (const Break& found : timeline.breaks())
        if (!first || found.step < first->step) first = found;
    return first;
}

bool anythingInFlight(const AnyWorld& world) {
    bool any = false;
    world.visitMessages([&](const MessageView&) { any = true; });
    return any;
}

}  // namespace lockstep::session
