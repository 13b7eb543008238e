// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/learn/words.h"

namespace lockstep::window {

QString titleOf(const ShelfLesson& lesson) {
    return QString::fromStdString(lesson.lesson.meta.title);
}

QString subtitleOf(const ShelfLesson& lesson) {
    return QString::fromStdString(lesson.lesson.meta.subtitle);
}

QStringList termsOf(const ShelfLesson& lesson) {
    QStringList terms;
    for (const std::string& term : lesson.lesson.meta.terms)
        terms << QString::fromStdString(term);
    return terms;
}

std::shared_ptr<const ShelfLesson> coverOf(const ShelfCourse& course) {
    if (!course.lessons.empty()) return course.lessons.front();
    return course.lectures.empty() ? nullptr : course.lectures.front();
}

}  // namespace lockstep::window
