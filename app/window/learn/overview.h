// SPDX-License-Identifier: GPL-3.0-or-later
// The way through all there is to learn: where to start or to go on, and the courses by group.
#pragma once

#include <QPushButton>
#include <QVBoxLayout>
#include <QWidget>

#include "window/learn/card.h"
#include "window/learn/scenes.h"
#include "window/lesson/shelf.h"
#include "window/look.h"

namespace lockstep::window {

class Overview final : public QWidget {
    Q_OBJECT

public:
    Overview(const LessonShelf& shelf, const Catalog& catalog, Scenes& scenes, const Look& look,
             QWidget* parent = nullptr);

    // Progress may have changed since.
    void refresh();
    // So many questions are due to come back; without any nothing is said of them.
    void setReview(int dueQuestions, bool canPractice) {
        review_ = dueQuestions;
        canPractice_ = canPractice;
    }

    // "Start here" or "Go on"; null once all lessons are done.
    QPushButton* goOnButton() { return goOn_; }
    CardGrid* courses() { return grid_; }

Q_SIGNALS:
    void lessonAsked(const QString& id);
    void courseAsked(const QString& topic);
    void reviewAsked(bool isPractice);
    void rolesRequested();
    void beliefsAsked();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void layOut();
    QWidget* makeWayOn();
    QWidget* makeDone();
    QWidget* makeReview();
    CardGrid* makeCourses();
    LearnCard* makeCard(const ShelfCourse& course);

    const LessonShelf& shelf_;
    const Catalog& catalog_;
    Scenes& scenes_;
    const Look& look_;
    QHBoxLayout* top_;
    QVBoxLayout* column_;
    QWidget* wayOn_ = nullptr;
    QWidget* scene_ = nullptr;  // beside what to go on with
    QWidget* due_ = nullptr;
    int review_ = 0;
    bool canPractice_ = false;
    QPushButton* goOn_ = nullptr;
    CardGrid* grid_ = nullptr;
};

}  // namespace lockstep::window
