// SPDX-License-Identifier: GPL-3.0-or-later
// A page of a lesson on screen: shows the pieces that its player comes to, takes the answers and
// lets outcomes be watched. What comes when, and what is right, the player decides.
#pragma once

#include <QPointer>
#include <QTimer>
#include <QVBoxLayout>
#include <QWidget>
#include <memory>
#include <optional>

#include "lesson/page_player.h"
#include "lesson/run.h"
#include "window/lesson/ask_card.h"
#include "window/lesson/goal_card.h"
#include "window/lesson/shelf.h"
#include "window/session.h"

namespace lockstep::window {

class LessonPage final : public QWidget {
    Q_OBJECT

public:
    // A choice to be run beside the world as it is.
    struct Attempt {
        std::shared_ptr<const ShelfLesson> lesson;
        std::size_t page = 0;
        std::size_t piece = 0;  // the question
        std::size_t choice = 0;
        QString rightAnswer;
    };

    LessonPage(Session& session, const Look& look, FollowLink follow, QWidget* parent = nullptr);

    // Begins the page, or goes on where its answers end. The progress is read and written here;
    // it must outlive the page's play.
    void open(std::shared_ptr<const ShelfLesson> lesson, std::size_t page,
              lesson::Progress& progress);
    // From the next page on, what sets the scene happens on the stage before the first question
    // comes; with reduced motion it has happened.
    void showScenes() { showsScenes_ = true; }
    // Forgets the page's answers and begins it again.
    void startAgain();

    // Takes a click on the stage, if a question is waiting for one.
    bool takeClick(const QString& markId);
    // Somebody steps on where a prediction waits: that answers it, if an answer stands there.
    // Otherwise the first step asks for one, and the second skips the question.
    void stepOverQuestion();
    // True once nothing on the page waits for an answer.
    bool isComplete() const { return isIn(lesson::PagePlayer::State::over); }
    bool isWatching() const { return watched() != nullptr; }
    // Whoever goes elsewhere does not wait for an outcome: it is over at once.
    void endWatching();

    // Answers the question that this choice is taken in; false if it is in none, or not taken.
    bool confirm(const QAbstractButton& choice);

    // What the diagram should show now.
    lesson::View view() const;

    // What stands on the page.
    const std::vector<LessonAskCard*>& asks() const { return asks_; }
    const std::vector<LessonGoalCard*>& goals() const { return goals_; }
    // The question or the goal that is this piece of the page; null if it has not come.
    QWidget* cardOf(std::size_t piece) const;
    void focusTitle();
    void focusFirst();

Q_SIGNALS:
    void progressed();
    // There is something new to see at this widget.
    void grew(QWidget* widget);
    void trialAsked(const lockstep::window::LessonPage::Attempt& attempt);
    // As the question's card has it.
    void beliefAsked(const QString& id);

private:
    const lesson::Page& page() const { return lesson_->lesson.pages[number_]; }
    bool isIn(lesson::PagePlayer::State state) const {
        return player_ && player_->state() == state;
    }
    LessonAskCard* waiting() const;
    const lesson::Recording* watched() const;
    bool isHere() const;
    void clear();
    void put(QWidget* widget);
    void playOn();
    void show(const lesson::Piece& piece);
    void showResult();
    void showFaults(const std::vector<Fault>& faults);
    void addAsk(const lesson::Ask& ask);
    void addGoal(const lesson::Goal& goal);
    void answer(const lesson::GivenAnswer& given);
    void tryOut(std::size_t ask, std::size_t choice);
    void returnToPage();
    void replay(const lesson::Recording& recording);
    void startWatching();
    void stepOn();
    void finishWatching();
    void moved();

    Session& session_;
    const Look& look_;
    FollowLink follow_;
    QVBoxLayout* column_;
    QPointer<QLabel> title_;
    std::shared_ptr<const ShelfLesson> lesson_;
    std::size_t number_ = 0;
    bool showsScenes_ = false;
    lesson::Progress* progress_ = nullptr;
    std::unique_ptr<lesson::PagePlayer> player_;
    std::vector<LessonAskCard*> asks_;         // as the player's questions
    std::vector<LessonGoalCard*> goals_;       // as the player's goals
    std::optional<lesson::Recording> replay_;  // watched once more
    QTimer stepper_;
    QTimer arrival_;  // whoever brought the run to a recording's end is still at work on it
};

}  // namespace lockstep::window
