// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "base/message.h"
#include "base/text.h"
#include "lesson/stopwatch.h"

namespace lockstep::session {

namespace {

constexpr int stepsAFrame = 400;
constexpr std::array<double, 13> usualSpeeds{0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1,
                                             0.2,   0.5,   1,     2,    5,    10};

}  // namespace

bool anythingInFlight(const AnyWorld& world) {
    bool any = false;
    world.visitMessages([&](const MessageView&) { any = true; });
    return any;
}

Playback::Playback(Run& run) : run_(run) {
    run_.interrupted.subscribe([this] { pause(); });
    // An action starts a branch that does not contain the target.
    run_.aboutToAct.subscribe([this] {
        if (target_) pause();
    });
    run_.shownTimeReset.subscribe([this] { resetPace(); });
}

void Playback::play() {
    if (playing_ || !run_.hasTimeline()) return;
    if ((!target_ && run_.holdsBack()) || !run_.checkCanStep()) return;
    playing_ = true;
    changed.notify();
}

void Playback::suspend() {
    const bool resumes = suspended_ || (playing_ && !target_);
    pause();
    suspended_ = resumes;
}

void Playback::resume() {
    if (suspended_ && run_.canStep()) play();
}

void Playback::continueAfter(const std::function<void()>& work) {
    const bool resumes = suspended_ || (playing_ && !target_);
    work();
    suspended_ = resumes && !playing_;
    resume();
}

void Playback::pause() {
    suspended_ = false;
    if (!playing_) return;
    playing_ = false;
    target_.reset();
    resetPace();
    changed.notify();
}

void Playback::resetPace() {
    gliding_ = false;
    rest_ = 0;
}

void Playback::playTo(Step step, double seconds) {
    pause();
    const Timeline& timeline = run_.timeline();
    if (step <= timeline.step()) return;
    const Time end = timeline.timeAt(step);
    const auto length =
        (end - (run_.shownTime() < end ? run_.shownTime() : timeline.time())).count();
    target_ = step;
    if (length > 0) {
        targetSpeed_ = std::max(static_cast<double>(length) / (seconds * 1e6), slowest);
    } else {
        // No simulated time passes, so the speed counts steps per second. The first is due at once.
        targetSpeed_ = static_cast<double>(step - timeline.step()) / seconds;
        rest_ = 1;
    }
    play();
}

void Playback::playRecording(const lesson::Recording& recording) {
    const Timeline& timeline = run_.timeline();
    const Step end = recording.end.step;
    if (end <= timeline.step() || timeline.branch() != recording.end.branch) return;
    const bool timePasses = timeline.timeAt(end) > timeline.time();
    playTo(end, lesson::secondsToShow(end - recording.start, timePasses));
}

void Playback::setSpeed(double speed) {
    speed = std::clamp(speed, slowest, fastest);
    if (speed == speed_) return;
    speed_ = speed;
    changed.notify();
}

void Playback::faster() {
    const auto next = std::upper_bound(usualSpeeds.begin(), usualSpeeds.end(), speed_ * 1.01);
    setSpeed(next == usualSpeeds.end() ? fastest : *next);
}

void Playback::slower() {
    auto next = std::lower_bound(usualSpeeds.begin(), usualSpeeds.end(), speed_ * 0.99);
    setSpeed(next == usualSpeeds.begin() ? slowest : *std::prev(next));
}

// The speed for now: faster where nothing is in flight and the next thing is far off.
double Playback::paceTowards(std::optional<Time> next) {
    const double speed = target_ ? targetSpeed_ : speed_;
    const Time stepTime = run_.timeline().time();
    if (!next || target_ || anythingInFlight(run_.timeline().world())) {
        gliding_ = false;
        return speed;
    }
    const double gap = static_cast<double>((*next - stepTime).count()) / 1e6;
    gliding_ = gap > longestWait * speed;
    return gliding_ ? gap / longestWait : speed;
}

void Playback::advance(double seconds) {
    if (!run_.hasTimeline()) return;
    const auto next = run_.nextTime();
    if (!next) {
        suspend();
        run_.tell("The simulation is idle.");
        return;
    }
    if (target_ && run_.timeline().timeAt(*target_) == run_.timeline().time()) {
        rest_ += seconds * targetSpeed_;
        if (rest_ < 1) return;
        rest_ = 0;
        run_.change([](Timeline& timeline) { timeline.forward(); }, Move::step);
        if (target_ && run_.timeline().step() >= *target_) pause();
        return;
    }
    const double moved = seconds * 1e6 * paceTowards(next) + rest_;
    rest_ = moved - std::floor(moved);
    Time until = run_.shownTime() + Time(static_cast<Time::rep>(moved));
    // A glide ends at what it goes to: from there on the speed counts again.
    if (gliding_) until = std::min(until, *next);
    if (target_ && run_.timeline().timeAt(*target_) <= until) {
        run_.goTo(*target_);  // which also pauses
        return;
    }
    if (until >= *next) run_.advance(until, stepsAFrame, !target_);
    run_.showTime(until);
}

std::string speedText(double speed) {
    if (speed >= 0.995) return text::decimal(speed, 1);
    const double part = 1 / speed;
    const double rounded = part >= 100 ? std::round(part / 10) * 10 : std::round(part);
    return "1/" + text::decimal(rounded, 0);
}

std::string speedMeaning(double speed) {
    const auto microseconds = static_cast<std::int64_t>(std::llround(speed * 1e6));
    // Two digits are enough to tell speeds apart.
    std::int64_t unit = 1;
    while (microseconds / unit >= 100)
        unit *= 10;
    const Duration rounded((microseconds + unit / 2) / unit * unit);
    return text::message("1 s of playback = {duration}", {{"duration", toText(rounded)}});
}

double speedToPlace(double speed) {
    return std::log(speed / Playback::slowest) / std::log(Playback::fastest / Playback::slowest);
}

double placeToSpeed(double place) {
    return Playback::slowest * std::pow(Playback::fastest / Playback::slowest, place);
}

}  // namespace lockstep::session
