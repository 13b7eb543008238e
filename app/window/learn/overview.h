// SPDX-License-Identifier: GPL-3.0-or-later
// The way through all there is to learn: where to start or to go on, and the courses by group.
#pragma once

#include <QPushButton>
#include <QVBoxLayout>
#include <QWidget>

#include "session/study/skill_book.h"
#include "window/learn/card.h"
#include "window/learn/scenes.h"
#include "window/learn/skill_list.h"
#include "window/lesson/shelf.h"
#include "window/look.h"

namespace lockstep::window {

class Overview final : public QWidget {
    Q_OBJECT

public:
    Overview(const LessonShelf& shelf, session::SkillBook& book, const Catalog& catalog,
             Scenes& scenes, const Look& look, QWidget* parent = nullptr);

    // Progress may have changed since.
    void refresh();
    // "Start here" or "Go on"; null once all lessons are done.
    QPushButton* goOnButton() { return goOn_; }
    CardGrid* courses() { return grid_; }

Q_SIGNALS:
    void lessonAsked(const QString& id);
    void courseAsked(const QString& topic);
    void studyRequested(const session::StudyAction& action);
    void rolesRequested();
    void beliefsAsked();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void layOut();
    QWidget* makeWayOn();
    QWidget* makeDone();
    QWidget* makePractice();
    CardGrid* makeCourses();
    LearnCard* makeCard(const ShelfCourse& course);

    const LessonShelf& shelf_;
    session::SkillBook& book_;
    const Catalog& catalog_;
    Scenes& scenes_;
    const Look& look_;
    StudyHandler request_ = [this](const session::StudyAction& action) {
        Q_EMIT studyRequested(action);
    };
    QHBoxLayout* top_;
    QVBoxLayout* column_;
    QWidget* wayOn_ = nullptr;
    QWidget* scene_ = nullptr;  // beside what to go on with
    QWidget* due_ = nullptr;
    QWidget* recent_ = nullptr;
    session::StudyOverview study_;
    QPushButton* goOn_ = nullptr;
    CardGrid* grid_ = nullptr;
};

}  // namespace lockstep::window
