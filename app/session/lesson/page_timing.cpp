// SPDX-License-Identifier: GPL-3.0-or-later
// The part of PageController that moves a page on when its animation has ended.
#include <algorithm>

#include "session/lesson/page_controller.h"

namespace lockstep::session {

const lesson::Recording* PageController::watched() const {
    if (replay_) return &*replay_;
    return screens_ ? screens_->watching() : nullptr;
}

bool PageController::hasReached(const lesson::RunPosition& end) const {
    return isHere() && screens_->run().branch() == end.branch && screens_->run().step() >= end.step;
}

// The text that follows must not give away the result of a step that is still moving.
bool PageController::hasWatchedAll() const {
    if (!watched() || !hasReached(watched()->end)) return false;
    return !animates_() || !simulation_.playback.isAnimating();
}

bool PageController::holdsTextBack() const {
    return isHere() && screens_->watching() && !screens_->watching()->isEmpty() &&
           screen() != Screen::outcome && animates_();
}

std::optional<double> PageController::secondsUntilTick() const {
    if (hasWatchedAll() || (toolEnd_ && hasReached(*toolEnd_))) return 0;
    return ignoresContinue() ? std::optional(guardSeconds_) : std::nullopt;
}

bool PageController::tick(double seconds) {
    constexpr double reactionSeconds = 0.6;
    const std::optional<double> due = secondsUntilTick();
    guardSeconds_ = std::max(0.0, guardSeconds_ - seconds);
    if (toolEnd_ && hasReached(*toolEnd_)) finishTool();
    while (hasWatchedAll()) {
        const bool wasOutcome = screen() == Screen::outcome && !watched()->isEmpty();
        finishWatching();
        if (wasOutcome) guardSeconds_ = reactionSeconds;
    }
    return due && *due <= seconds;
}

void PageController::finishWatching() {
    if (!replay_) return drive([this] { screens_->finishWatching(); });
    replay_.reset();
    screens_->returnToRest();
    changed.notify(Change::playback);
}

void PageController::skipAnimation() {
    guardSeconds_ = 0;
    finishTool();
    while (isWatching() && isHere())
        finishWatching();
}

}  // namespace lockstep::session
