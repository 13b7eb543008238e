// SPDX-License-Identifier: GPL-3.0-or-later
// The lesson shelf as the window uses it: with Qt strings, and the learner's settings.
#pragma once

#include <QString>

#include "session/library/shelf.h"

namespace lockstep::window {

using session::ShelfCourse;
using session::ShelfLesson;
using session::WayOn;

class LessonShelf : public session::LessonShelf {
public:
    explicit LessonShelf(const QString& progressFolder,
                         std::shared_ptr<io::SavedFiles> files = nullptr);

    using session::LessonShelf::isAssigned;
    // A lesson file is assigned even if it was opened without being added to the shelf.
    bool isAssigned(const ShelfLesson& shown) const {
        return !shown.file.embedded || isAssigned(shown.lesson.meta.id);
    }
    // Call after Settings::setAssigned().
    void loadAssignedCourses();

    using session::LessonShelf::find;
    std::shared_ptr<const ShelfLesson> find(const QString& id) const {
        return find(id.toStdString());
    }

    // The course in which the student is taking this lesson, since a pack can list a built-in one.
    // The last course used comes first, then the packs, then the topic's course. May be null.
    const ShelfCourse* courseFor(const ShelfLesson& lesson) const;
    // The lessons of all courses, with courses in the same order of preference.
    session::ShelfLessons learningOrder() const;
};

bool listsLesson(const ShelfCourse& course, const ShelfLesson& lesson);

}  // namespace lockstep::window
