// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/shelf.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "window/settings.h"

namespace lockstep::window {

LessonShelf::LessonShelf(const QString& progressFolder, std::shared_ptr<io::SavedFiles> files)
    : session::LessonShelf(progressFolder.toStdWString(), std::move(files)) {
    setLearner(Settings().shuffleSeed().toStdString());
    loadAssignedCourses();
}

void LessonShelf::loadAssignedCourses() {
    std::vector<std::string> keys;
    for (const QString& key : Settings().assignedCourses())
        keys.push_back(key.toStdString());
    setAssignedCourses(keys);
}

const ShelfCourse* LessonShelf::courseFor(const ShelfLesson& lesson) const {
    const ShelfCourse* last = findCourse(Settings().lastCourse().toStdString());
    if (last && listsLesson(*last, lesson)) return last;
    for (const ShelfCourse& course : courses()) {
        if (course.pack && listsLesson(course, lesson)) return &course;
    }
    return courseOf(lesson.lesson);
}

session::ShelfLessons LessonShelf::learningOrder() const {
    session::ShelfLessons order;
    std::set<std::string> ids;
    const auto add = [&](const session::ShelfLessons& more) {
        for (const auto& lesson : more) {
            if (ids.insert(lesson->lesson.meta.id).second) order.push_back(lesson);
        }
    };
    if (const ShelfCourse* last = findCourse(Settings().lastCourse().toStdString()))
        add(last->pack ? last->lessons : lessons());
    for (const ShelfCourse& course : courses()) {
        if (course.pack) add(course.lessons);
    }
    add(lessons());
    return order;
}

bool listsLesson(const ShelfCourse& course, const ShelfLesson& lesson) {
    // A separate file can have the id of a built-in lesson.
    return std::any_of(course.lessons.begin(), course.lessons.end(), [&](const auto& listed) {
        return listed->lesson.meta.id == lesson.lesson.meta.id &&
               listed->file.embedded == lesson.file.embedded &&
               listed->file.packId == lesson.file.packId;
    });
}

}  // namespace lockstep::window
