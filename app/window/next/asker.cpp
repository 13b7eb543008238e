// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/next/asker.h"

namespace lockstep::window {

namespace {

// A key that is held down must not step over the question that it has just met.
constexpr int heldKeyMilliseconds = 400;

}  // namespace

NextAsker::NextAsker(Session& session, std::function<bool()> isBusy, QObject* parent)
    : QObject(parent), session_(session), isBusy_(std::move(isBusy)) {
    connect(&session_, &Session::runChanged, this, [this] {
        passed_.clear();
        forget();
    });
    // Who goes elsewhere or acts has other things in mind.
    connect(&session_, &Session::moved, this, [this](session::Move move) {
        const bool isElsewhere = state_ == State::asking && here() != place_;
        const bool isJump = state_ == State::answered && move == session::Move::jump;
        if (!isPlayingOn_ && (isElsewhere || isJump)) forget();
    });
}

void NextAsker::setOn(bool on) {
    if (on == isOn()) return;
    state_ = on ? State::idle : State::off;
    question_.reset();
    passed_.clear();
    right_ = 0;
    answered_ = 0;
    session_.run().setAsker(on ? [this] { return holdsBack(); } : std::function<bool()>());
    Q_EMIT changed();
}

NextAsker::Place NextAsker::here() const {
    return {session_.timeline().branch(), session_.timeline().step()};
}

void NextAsker::forget() {
    if (!isOn() || state_ == State::idle) return;
    state_ = State::idle;
    question_.reset();
    Q_EMIT changed();
}

// Somebody is about to step. True if the run waits for an answer.
bool NextAsker::holdsBack() {
    if (isPlayingOn_ || isBusy_()) return false;
    if (state_ == State::asking) {
        if (since_.elapsed() >= heldKeyMilliseconds) stepOver();
        return true;
    }
    const Timeline& run = session_.timeline();
    const bool isNear = lesson::stepsToMilestone(run, 1) > 0 || lesson::isAtRest(run);
    if (!isNear || passed_.contains(here())) return false;
    auto question = lesson::askWhatIsNext(run);
    if (!question) {
        passed_.insert(here());
        return false;
    }
    session_.playback().pause();
    question_ = std::move(question);
    place_ = here();
    given_.reset();
    isReminded_ = false;
    state_ = State::asking;
    since_.start();
    showWhatIsNear();
    Q_EMIT changed();
    return true;
}

// Right after a step all timers look alike. Some time passes, until they can be told apart.
void NextAsker::showWhatIsNear() {
    const auto next = session_.run().nextTime();
    const Time now = session_.timeline().time();
    if (next) session_.run().showTime(now + (*next - now) * 3 / 4);
}

void NextAsker::stepOver() {
    if (isReminded_) return skip();
    isReminded_ = true;
    Q_EMIT changed();
}

bool NextAsker::answer(std::size_t choice) {
    if (state_ != State::asking || choice >= question_->choices.size()) return false;
    given_ = choice;
    ++answered_;
    right_ += question_->choices[choice].right ? 1 : 0;
    playOn();
    return true;
}

void NextAsker::skip() {
    if (state_ == State::asking) playOn();
}

void NextAsker::playOn() {
    passed_.insert(place_);
    state_ = State::answered;
    isPlayingOn_ = true;
    for (Step step = 0; step < question_->steps; ++step)
        session_.run().step();
    isPlayingOn_ = false;
    Q_EMIT changed();
}

}  // namespace lockstep::window
