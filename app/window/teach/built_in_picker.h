// SPDX-License-Identifier: GPL-3.0-or-later
// Lets the teacher check built-in lessons, lectures and whole courses.
#pragma once

#include <QDialog>
#include <QTreeWidget>
#include <string>
#include <vector>

#include "session/library/shelf.h"
#include "window/look.h"

namespace lockstep::window {

class BuiltInPicker final : public QDialog {
    Q_OBJECT

public:
    // Deletes itself when it closes.
    BuiltInPicker(const Look& look, const session::LessonShelf& shelf, QWidget* parent);

    // Lesson ids, and the topics of the courses that are checked as a whole.
    std::vector<std::string> chosen() const;

private:
    void addCourse(const session::ShelfCourse& course);
    bool filter(const QString& query);

    QTreeWidget* tree_;
};

}  // namespace lockstep::window
