// SPDX-License-Identifier: GPL-3.0-or-later
// What is presented: its stops, which of them the room is at, and the hands that were raised. It
// moves the run from stop to stop; the wall and the presenter's window show it.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <array>
#include <map>
#include <optional>
#include <vector>

#include "lesson/stops.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

struct Talk {
    QString title;
    // None: a run is stepped as it comes.
    std::vector<lesson::Stop> stops;
    // The same on runs of their own, so that what comes can be drawn without moving the wall.
    std::vector<lesson::Stop> ahead;
    std::size_t first = 0;  // where to begin
    int minutes = 0;        // that it is to take; 0: nobody said
};

// How many hands each choice of a question had: before the room discussed it, and after.
struct Hands {
    using Round = std::vector<std::optional<int>>;

    std::array<Round, 2> rounds;
    // Where the next digit goes.
    std::size_t round = 0;
    std::size_t choice = 0;

    int most() const;
    bool isAny() const { return most() > 0; }
};

class StopPlayer final : public QObject {
    Q_OBJECT

public:
    StopPlayer(Session& session, const Look& look, Talk talk, QObject* parent = nullptr);

    const Talk& talk() const { return talk_; }
    bool hasStops() const { return !talk_.stops.empty(); }
    // Null before the first, and in a run without stops.
    const lesson::Stop* stop() const;
    const lesson::Stop* next() const;
    int number() const { return at_; }  // from 0; -1 before the first
    // On the way to the stop: its words come when the picture is there.
    bool isMoving() const { return isMoving_; }
    // Somebody has stepped or acted since, so that the words of the stop are not those of the
    // picture.
    bool isAstray() const { return isAstray_; }

    // Plays to the next stop. Pressed once more on the way, it is there.
    void forward();
    // To the stop before, or back to this one if somebody has stepped away from it.
    void back();
    void goTo(int number);
    // By a single step, with and without stops.
    void step();
    void stepBack();
    void togglePlay();

    // Black: nobody sees anything, and nothing moves. What would move the picture only brings it
    // back.
    bool isBlack() const { return isBlack_; }
    void setBlack(bool black);

    // A question or its answer is on the wall, with choices to raise a hand for.
    bool takesHands() const { return hands() != nullptr; }
    const Hands* hands() const;
    void typeHands(int digit);
    void nextHands();  // on to the next choice, and after the last to the second round
    void eraseHands();

    // What comes with the next press, in a sentence.
    QString nextInWords() const;

    // Since the first press; nothing before.
    std::optional<int> seconds() const;

Q_SIGNALS:
    void changed();
    void stopChanged();  // another one, so that what was drawn over the last goes

private:
    // True if it was black: then it comes back, and nothing else happens.
    bool wake();
    void halt();
    void enter(int number, bool inMotion);
    void travel();
    void stepOn();
    void glide();
    void arrive();
    void moved();
    void noticeRun();
    void findPlace();
    lesson::RunPosition startOf(const lesson::Stop& stop) const;
    lesson::RunPosition wayTo(const lesson::Stop& to, const lesson::Stop* before) const;
    Hands* handsToChange();
    QString stepInWords() const;

    Session& session_;
    const Look& look_;
    Talk talk_;
    int at_ = -1;
    bool isMoving_ = false;
    bool isAstray_ = false;
    bool isBlack_ = false;
    QTimer stepper_;  // steps by hand, in which no time passes
    QTimer glider_;   // time in which nothing happens
    QTimer arrival_;  // whoever brought the run to its place is still at work on it
    QElapsedTimer glided_;
    Time glidesFrom_{};
    QElapsedTimer since_;
    std::map<int, Hands> hands_;  // by the question's number
};

}  // namespace lockstep::window
