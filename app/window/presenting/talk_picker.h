// SPDX-License-Identifier: GPL-3.0-or-later
// Asks what to present: the run that is open, a lecture that is ready to give, a topic to step
// through, or a file.
#pragma once

#include <QBoxLayout>
#include <QGridLayout>
#include <QWidget>

#include "window/lesson/shelf.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class EntryButton;

class TalkPicker final : public QWidget {
    Q_OBJECT

public:
    TalkPicker(const LessonShelf& shelf, const Session& session, const Look& look, int windowWidth,
               QWidget* parent = nullptr);

    void focusFirst();

Q_SIGNALS:
    void lessonChosen(const QString& id);
    void exportChosen(const QString& id);
    void pollChosen(int role);  // its index in exercises::allExercises()
    void runChosen();
    void topicChosen();
    void fileChosen();

private:
    void addCourse(const ShelfCourse& course);
    void addLecture(const ShelfLesson& lecture, QBoxLayout& row);
    void addPolls(const Catalog& catalog);
    void addHeading(const QString& words);
    EntryButton* add(const QString& title, const QString& line);

    const Look& look_;
    QGridLayout* grid_;
    bool isNarrow_;
    int place_ = 0;  // in its row
};

}  // namespace lockstep::window
