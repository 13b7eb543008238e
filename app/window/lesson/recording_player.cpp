// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/recording_player.h"

namespace lockstep::window {

RecordingPlayer::RecordingPlayer(Session& session) : session_(session) {
    arrival_.setSingleShot(true);
    connect(&session_, &Session::moved, this, &RecordingPlayer::checkArrival);
    connect(&arrival_, &QTimer::timeout, this, &RecordingPlayer::arrived);
}

void RecordingPlayer::play(const lesson::Recording& recording) {
    stop();
    recording_ = recording;
    run_ = session_.run().sharedTimeline();
    if (session_.timeline().step() >= recording.end.step) return arrival_.start(0);
    session_.playback().playRecording(recording);
}

void RecordingPlayer::stop() {
    recording_.reset();
    arrival_.stop();
}

bool RecordingPlayer::isOnBranch() const {
    return recording_ && run_.lock() == session_.run().sharedTimeline() &&
           session_.timeline().branch() == recording_->end.branch;
}

void RecordingPlayer::checkArrival() {
    if (isOnBranch() && session_.timeline().step() >= recording_->end.step) arrival_.start(0);
}

}  // namespace lockstep::window
