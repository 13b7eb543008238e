// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/recording_player.h"

#include "lesson/stopwatch.h"

namespace lockstep::window {

RecordingPlayer::RecordingPlayer(Session& session) : session_(session) {
    arrival_.setSingleShot(true);
    connect(&session_, &Session::moved, this, &RecordingPlayer::checkArrival);
    connect(&stepper_, &QTimer::timeout, this, &RecordingPlayer::step);
    connect(&arrival_, &QTimer::timeout, this, &RecordingPlayer::arrived);
}

void RecordingPlayer::play(const lesson::Recording& recording) {
    stop();
    recording_ = recording;
    run_ = session_.run().sharedTimeline();
    const Timeline& run = session_.timeline();
    const Step end = recording.end.step;
    if (run.step() >= end) return arrival_.start(0);
    const bool timePasses = run.timeAt(end) > run.time();
    const Step steps = end - recording.start;
    const double seconds = lesson::secondsToShow(steps, timePasses);
    if (timePasses) return session_.playback().playTo(end, seconds);
    // Scripted actions take no simulated time, so they are shown one after another.
    stepper_.start(static_cast<int>(seconds * 1000 / steps));
    step();
}

void RecordingPlayer::stop() {
    recording_.reset();
    stepper_.stop();
    arrival_.stop();
}

bool RecordingPlayer::isOnBranch() const {
    return recording_ && run_.lock() == session_.run().sharedTimeline() &&
           session_.timeline().branch() == recording_->end.branch;
}

void RecordingPlayer::step() {
    const Step now = session_.timeline().step();
    const bool isOnTheWay = isOnBranch() && session_.lesson().isOnPage() &&
                            now >= recording_->start && now < recording_->end.step;
    if (!isOnTheWay) return stepper_.stop();
    session_.run().step();
}

void RecordingPlayer::checkArrival() {
    if (isOnBranch() && session_.timeline().step() >= recording_->end.step) arrival_.start(0);
}

}  // namespace lockstep::window
