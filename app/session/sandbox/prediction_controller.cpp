// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/sandbox/prediction_controller.h"

#include "base/message.h"
#include "session/playback/cue.h"

namespace lockstep::session {

namespace {

// A key that is held down must not step over the question that it has just met.
constexpr std::chrono::milliseconds heldKeyDelay{400};

}  // namespace

PredictionController::PredictionController(Simulation& simulation, std::function<bool()> isBusy)
    : simulation_(simulation), isBusy_(std::move(isBusy)) {
    simulation_.run.replaced.subscribe(lifetime_, [this] {
        passed_.clear();
        forget();
    });
    // The question no longer applies once the user jumps or acts.
    simulation_.run.moved.subscribe(lifetime_, [this](Move move) {
        const bool isElsewhere = state_ == State::asking && here() != position_;
        const bool isJump = state_ == State::answered && move == Move::jump;
        if (!isRevealing_ && (isElsewhere || isJump)) forget();
    });
}

void PredictionController::setOn(bool on) {
    if (on == isOn()) return;
    state_ = on ? State::idle : State::off;
    question_.reset();
    passed_.clear();
    right_ = 0;
    answered_ = 0;
    simulation_.run.setAsker(on ? [this] { return blocksStep(); } : std::function<bool()>());
    viewChanged.notify();
}

PredictionController::Position PredictionController::here() const {
    return {simulation_.run.timeline().branch(), simulation_.run.timeline().step()};
}

void PredictionController::forget() {
    if (!isOn() || state_ == State::idle) return;
    state_ = State::idle;
    question_.reset();
    viewChanged.notify();
}

// Called before each step. Returns true if the run must wait for an answer.
bool PredictionController::blocksStep() {
    if (isRevealing_ || isBusy_()) return false;
    if (state_ == State::asking) {
        if (now() - askedAt_ >= heldKeyDelay) stepOver();
        return true;
    }
    const Timeline& run = simulation_.run.timeline();
    const bool isNear = lesson::stepsToMilestone(run, 1) > 0 || lesson::isAtRest(run);
    if (!isNear || passed_.contains(here())) return false;
    auto question = lesson::askWhatIsNext(run);
    if (!question) {
        passed_.insert(here());
        return false;
    }
    simulation_.playback.pause();
    question_ = std::move(question);
    position_ = here();
    given_.reset();
    isReminded_ = false;
    state_ = State::asking;
    askedAt_ = now();
    advanceTimers();
    viewChanged.notify();
    return true;
}

// Right after a step all timers look alike. Some time passes, until they can be told apart.
void PredictionController::advanceTimers() {
    const auto next = simulation_.run.nextTime();
    const Time start = simulation_.run.timeline().time();
    if (next) simulation_.run.showTime(start + (*next - start) * 3 / 4);
}

void PredictionController::stepOver() {
    if (isReminded_) return skip();
    isReminded_ = true;
    viewChanged.notify();
}

bool PredictionController::answer(std::size_t choice) {
    if (state_ != State::asking || choice >= question_->choices.size()) return false;
    given_ = choice;
    ++answered_;
    right_ += question_->choices[choice].right ? 1 : 0;
    reveal();
    return true;
}

void PredictionController::skip() {
    if (state_ == State::asking) reveal();
}

void PredictionController::reveal() {
    passed_.insert(position_);
    state_ = State::answered;
    isRevealing_ = true;
    for (Step step = 0; step < question_->steps; ++step)
        simulation_.run.step();
    isRevealing_ = false;
    viewChanged.notify();
}

PredictionText PredictionController::text() const {
    PredictionText shown;
    shown.heading = "What happens next?";
    if (answered_ > 0)
        shown.score =
            text::message("{right} of {count} correct", {{"right", right_}, {"count", answered_}});
    if (!question_) {
        shown.hint =
            "Step forward or play. Lockstep pauses before each key event and asks you to predict "
            "it.";
        return shown;
    }
    if (!question_->given.empty())
        shown.heading = text::message("The next action is “{action}”. What happens?",
                                      {{"action", question_->given}});
    if (state_ == State::asking) {
        shown.hint = isReminded_ ? "Make a prediction, or step again to see the answer."
                                 : "Click an answer or press its number.";
        shown.button = "Show me";
        return shown;
    }
    shown.verdict = "Here is what happens.";
    if (given_) {
        const lesson::NextChoice& taken = question_->choices[*given_];
        shown.verdict = taken.right ? "✓ Correct." : "✕ " + taken.feedback;
    }
    // Outside a presentation, the cue may already give the reason.
    const std::string& reason = question_->choices[question_->right()].feedback;
    if (simulation_.flow.isPresenting() ||
        reason != cueOfMoment(simulation_.run.timeline().moment()).reason)
        shown.explanation = reason;
    shown.button = "Continue";
    return shown;
}

}  // namespace lockstep::session
