// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/reached_milestones.h"

#include <algorithm>

#include "session/playback/milestone_text.h"

namespace lockstep::session {
namespace {

bool isNarrated(const figures::MovingStep& moving, const Playback& playback) {
    const Narration line = playback.narration({}, false);
    const Event* milestone = milestoneEvent(*moving.events);
    if (line.step != moving.step || !line.event || line.isPrelude) return false;
    return line.breaksPromise || line.situation || line.event->kind->weight == Weight::milestone ||
           (milestone && line.event->kind == milestone->kind);
}

bool isStillArriving(Step step, const Playback& playback) {
    const std::vector<figures::MovingStep>& steps = playback.animation().steps;
    const auto moving = std::find_if(steps.begin(), steps.end(),
                                     [step](const auto& one) { return one.step == step; });
    if (playback.reducesMotion() || moving == steps.end() || moving->age >= moving->seconds)
        return false;
    // A slow step that a later one has overtaken was shown before that one began.
    if (moving->isSlow && moving + 1 != steps.end()) return false;
    return !isNarrated(*moving, playback);
}

}  // namespace

std::size_t reachedMilestones(const TimelineView& view, const Playback& playback,
                              const Timeline& timeline) {
    const auto isPast = [&](const TimelineMilestone& one) { return one.step <= timeline.step(); };
    auto count = static_cast<std::size_t>(
        std::count_if(view.milestones.begin(), view.milestones.end(), isPast));
    while (count > 0 && isStillArriving(view.milestones[count - 1].step, playback))
        --count;
    return count;
}

}  // namespace lockstep::session
