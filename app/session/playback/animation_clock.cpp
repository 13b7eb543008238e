// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/animation_clock.h"

#include <algorithm>

namespace lockstep::session {
namespace {

constexpr std::size_t maxMovingSteps = 600;
constexpr double overtakenSpeedUp = 6;
// Beyond this many moving steps, tokens hurry. Otherwise, a fast run would have most of them on the
// way, and its queues would look empty.
constexpr double maxUnhurriedSteps = 60;
constexpr double maxHurry = 2.5;

}  // namespace

void AnimationClock::reach(Step step, Time time, const Events& events,
                           const figures::StepTiming& timing, bool isSlow) {
    latest_ = step;
    const double seconds = isSlow ? timing.slow : timing.fast;
    if (seconds <= 0) return;
    std::vector<figures::MovingStep>& steps = animation_.steps;
    if (steps.size() == maxMovingSteps) steps.erase(steps.begin());
    steps.push_back({step, time, std::make_shared<const Events>(events), isSlow, seconds});
    animation_.isFullSpeed = !isSlow;
}

void AnimationClock::wait(double seconds) {
    constexpr double roundingError = 1e-9;
    if (seconds <= 0) return;
    const double hurry =
        std::clamp(static_cast<double>(animation_.steps.size()) / maxUnhurriedSteps, 1.0, maxHurry);
    for (figures::MovingStep& step : animation_.steps) {
        const double slowPace = step.step == latest_ ? 1 : overtakenSpeedUp;
        step.age += seconds * (step.isSlow ? slowPace : hurry);
    }
    // Steps leave in order, so that a diagram always knows what came after one that still moves.
    const auto moving = std::find_if(
        animation_.steps.begin(), animation_.steps.end(),
        [](const figures::MovingStep& step) { return step.age < step.seconds - roundingError; });
    animation_.steps.erase(animation_.steps.begin(), moving);
}

void AnimationClock::clear() {
    animation_.steps.clear();
    animation_.isFullSpeed = false;
}

double AnimationClock::slowSecondsLeft() const {
    const figures::MovingStep* step = animation_.find(latest_);
    return step && step->isSlow ? std::max(0.0, step->seconds - step->age) : 0;
}

double AnimationClock::secondsLeft() const {
    double seconds = 0;
    for (const figures::MovingStep& step : animation_.steps)
        seconds = std::max(seconds, step.seconds - step.age);
    return seconds;
}

}  // namespace lockstep::session
