// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the ages of the steps whose motion is still on screen, for playback and for videos.
#pragma once

#include "figures/animation.h"

namespace lockstep::session {

class AnimationClock {
public:
    const figures::Animation& animation() const { return animation_; }
    bool isMoving() const { return !animation_.steps.empty(); }

    // The step has just appeared. Earlier slow steps hurry to their end, so nobody waits for them.
    void reach(Step step, Time time, const Events& events, const figures::StepTiming& timing,
               bool isSlow);
    void wait(double seconds);
    // Everything comes to rest at once.
    void clear();

    // Until the latest slow step has come to rest, and until every step has.
    double slowSecondsLeft() const;
    double secondsLeft() const;

    void follow(drawing::ItemId token) { animation_.followed = std::move(token); }

private:
    figures::Animation animation_;
    Step latest_ = 0;
};

}  // namespace lockstep::session
