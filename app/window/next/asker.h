// SPDX-License-Identifier: GPL-3.0-or-later
// "What happens next?", asked of whoever steps or plays: while it is on, a run stops before each
// milestone until somebody has said what will come, or steps on.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <functional>
#include <optional>
#include <set>
#include <utility>

#include "lesson/next_question.h"
#include "window/session.h"

namespace lockstep::window {

class NextAsker final : public QObject {
    Q_OBJECT

public:
    enum class State {
        off,
        idle,      // nothing was asked yet
        asking,    // the run stands before a milestone
        answered,  // it stands after it, or has gone on
    };

    // It keeps quiet while `isBusy`: something else asks or is shown.
    NextAsker(Session& session, std::function<bool()> isBusy, QObject* parent = nullptr);

    bool isOn() const { return state_ != State::off; }
    void setOn(bool on);
    void toggle() { setOn(!isOn()); }

    State state() const { return state_; }
    // The one that waits, or that was answered last. Requires one of these states.
    const lesson::NextQuestion& question() const { return *question_; }
    // What was said; nothing if it was skipped.
    std::optional<std::size_t> given() const { return given_; }
    // Whether somebody has tried to step on without an answer.
    bool isReminded() const { return isReminded_; }

    // Plays on to what comes. False if no question waits, or it has no such choice.
    bool answer(std::size_t choice);
    void skip();

    // Since it was switched on.
    int rightCount() const { return right_; }
    int answeredCount() const { return answered_; }

Q_SIGNALS:
    void changed();

private:
    using Place = std::pair<int, Step>;  // branch and step

    bool holdsBack();
    void showWhatIsNear();
    void stepOver();
    void playOn();
    void forget();
    Place here() const;

    Session& session_;
    std::function<bool()> isBusy_;
    State state_ = State::off;
    std::optional<lesson::NextQuestion> question_;
    Place place_;             // where it is asked
    std::set<Place> passed_;  // where it was asked, or there was nothing to ask
    std::optional<std::size_t> given_;
    QElapsedTimer since_;
    bool isReminded_ = false;
    bool isPlayingOn_ = false;
    int right_ = 0;
    int answered_ = 0;
};

}  // namespace lockstep::window
