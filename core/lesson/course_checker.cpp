// SPDX-License-Identifier: GPL-3.0-or-later
#include "lesson/course_checker.h"

#include "base/message.h"
#include "lesson/course.h"
#include "lesson/run.h"
#include "script/text.h"

namespace lockstep::lesson {

void checkCourses(const std::vector<LessonFile>& files, const Catalog& catalog,
                  std::vector<FileFault>& told) {
    std::map<int, std::string> places;  // order to file
    for (const LessonFile& file : files) {
        CourseReading reading = readCourse(file);
        const Course& course = reading.course;
        if (!course.diagram.script.empty())
            playScript(course.diagram.script, catalog, reading.faults);
        for (const Fault& fault : reading.faults)
            told.push_back({file.name, fault});
        if (!catalog.find(course.topic)) {
            told.push_back(
                {file.name,
                 {{1, 1},
                  text::message("unknown topic {name}; put the course file in "
                                "its topic's folder",
                                {{"name", script::shown(course.topic)}})}});
        }
        const auto [owner, isNew] = places.try_emplace(course.order, file.name);
        if (isNew) continue;
        told.push_back(
            {file.name,
             {{1, 1},
              text::message(
                  "order {order} is already used by {owner}; give each course "
                  "a unique order",
                  {{"order", course.order}, {"owner", owner->second}})}});
    }
}

void addKinds(const Lesson& lesson, KindsByTopic& kinds) {
    for (const Page& page : lesson.pages) {
        for (const Piece& piece : page.pieces) {
            const auto* ask = std::get_if<Ask>(&piece);
            if (ask) kinds[lesson.meta.topic].insert(ask->kind);
        }
    }
}

void checkVariety(const std::vector<LessonFile>& courses,
                  const KindsByTopic& kinds, std::vector<FileFault>& told) {
    for (const LessonFile& file : courses) {
        const auto has = kinds.find(readCourse(file).course.topic);
        if (has == kinds.end()) continue;
        for (const AskKind kind :
             {AskKind::number, AskKind::click, AskKind::order, AskKind::next}) {
            if (has->second.contains(kind)) continue;
            told.push_back(
                {file.name,
                 {{1, 1},
                  text::message("the course has no question of kind {kind}; "
                                "add one to any of its lessons",
                                {{"kind", wordOf(kind)}})}});
        }
    }
}

}  // namespace lockstep::lesson
