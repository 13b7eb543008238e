// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/shelf.h"

#include <QCoreApplication>
#include <algorithm>
#include <numeric>
#include <optional>
#include <system_error>
#include <tuple>
#include <utility>

#include "lesson/images.h"
#include "lesson/reader.h"
#include "window/folder_lock.h"

namespace lockstep::window {

namespace {

std::shared_ptr<ShelfLesson> make(lesson::LessonFile file, std::vector<Fault>& faults) {
    lesson::Reading reading = lesson::readLesson(file.name, file.text);
    faults = std::move(reading.faults);
    // A lesson still opens without its images; `lockstep check` reports them.
    lesson::loadImages(reading.lesson, file);
    auto made = std::make_shared<ShelfLesson>();
    made->outline = lesson::outlineOf(reading.lesson, file.text);
    made->file = std::move(file);
    made->lesson = std::move(reading.lesson);
    return made;
}

// How many lessons come before it at least, by what each needs; bounded, should needs go in a ring.
std::size_t depthOf(const std::vector<std::shared_ptr<const ShelfLesson>>& lessons,
                    const ShelfLesson& one, std::size_t limit) {
    std::size_t depth = 0;
    if (limit == 0) return depth;
    for (const std::string& need : one.lesson.meta.needs) {
        for (const auto& other : lessons) {
            if (other->lesson.meta.id != need) continue;
            depth = std::max(depth, 1 + depthOf(lessons, *other, limit - 1));
        }
    }
    return depth;
}

}  // namespace

QString ShelfCourse::name() const {
    return QString::fromStdString(course.title.substr(0, course.title.find(':')));
}

QString ShelfCourse::description() const {
    const QString rest = QString::fromStdString(course.title).section(u':', 1).trimmed();
    return rest.left(1).toUpper() + rest.mid(1);
}

int ShelfCourse::minutes() const {
    return std::accumulate(lessons.begin(), lessons.end(), 0, [](int sum, const auto& lesson) {
        return sum + lesson->lesson.meta.minutes;
    });
}

LessonShelf::LessonShelf(const QString& progressFolder)
    : store_(std::filesystem::path(progressFolder.toStdWString())) {}

const LessonShelf::Contents& LessonShelf::contents() const {
    if (!contents_) {
        Contents& all = contents_.emplace();
        readLessons(all);
        sortIntoCourses(all);
    }
    return *contents_;
}

void LessonShelf::readLessons(Contents& all) const {
    for (const std::string& id : lesson::embeddedLessonIds()) {
        auto lesson = find(QString::fromStdString(id));
        if (!lesson) continue;
        auto& list = lesson->lesson.meta.isLecture ? all.lectures : all.lessons;
        list.push_back(std::move(lesson));
    }
    std::vector<std::pair<std::size_t, std::shared_ptr<const ShelfLesson>>> ranked;
    for (const auto& lesson : all.lessons) {
        ranked.emplace_back(depthOf(all.lessons, *lesson, 20), lesson);
    }
    std::stable_sort(ranked.begin(), ranked.end(), [](const auto& a, const auto& b) {
        return std::tie(a.second->lesson.meta.order, a.first) <
               std::tie(b.second->lesson.meta.order, b.first);
    });
    for (std::size_t at = 0; at < ranked.size(); ++at)
        all.lessons[at] = ranked[at].second;
}

void LessonShelf::sortIntoCourses(Contents& all) {
    for (const lesson::Course& course : lesson::embeddedCourses())
        all.courses.push_back({course, {}});
    for (const auto& lesson : all.lessons) {
        const std::string& topic = lesson->lesson.meta.topic;
        auto place =
            std::find_if(all.courses.begin(), all.courses.end(),
                         [&](const ShelfCourse& one) { return one.course.topic == topic; });
        if (place == all.courses.end()) {
            ShelfCourse course;
            course.course.topic = course.course.title = topic;
            place = all.courses.insert(place, std::move(course));
        }
        place->lessons.push_back(lesson);
    }
    std::erase_if(all.courses, [](const ShelfCourse& one) { return one.lessons.empty(); });
    all.lessons.clear();
    std::stable_sort(all.lectures.begin(), all.lectures.end(), [](const auto& a, const auto& b) {
        return a->lesson.meta.minutes < b->lesson.meta.minutes;
    });
    for (ShelfCourse& course : all.courses) {
        all.lessons.insert(all.lessons.end(), course.lessons.begin(), course.lessons.end());
        for (const auto& lecture : all.lectures) {
            if (lecture->lesson.meta.topic == course.course.topic)
                course.lectures.push_back(lecture);
        }
    }
}

const ShelfCourse* LessonShelf::courseOf(const lesson::Lesson& lesson) const {
    return findCourse(lesson.meta.topic);
}

const ShelfCourse* LessonShelf::findCourse(const std::string& topic) const {
    const auto found = std::find_if(courses().begin(), courses().end(),
                                    [&](const auto& one) { return one.course.topic == topic; });
    return found == courses().end() ? nullptr : &*found;
}

std::shared_ptr<const ShelfLesson> LessonShelf::find(const QString& id) const {
    if (const auto found = parsed_.find(id); found != parsed_.end()) return found->second;
    auto file = lesson::embeddedLessonFile(id.toStdString());
    if (!file) return nullptr;
    std::vector<Fault> ignored;  // the tests check the built-in lessons
    auto lesson = make(std::move(*file), ignored);
    if (lesson->lesson.pages.empty()) return nullptr;
    return parsed_[id] = std::move(lesson);
}

std::vector<std::shared_ptr<const ShelfLesson>> LessonShelf::startedLessons() const {
    std::vector<std::shared_ptr<const ShelfLesson>> started;
    for (const std::string& id : lesson::embeddedLessonIds()) {
        std::error_code error;
        if (!std::filesystem::exists(store_.fileOf(id), error)) continue;
        auto lesson = find(QString::fromStdString(id));
        if (lesson && !lesson->lesson.meta.isLecture) started.push_back(std::move(lesson));
    }
    return started;
}

std::shared_ptr<const ShelfLesson> LessonShelf::open(const QString& path, QString& why) {
    lesson::OpenedPaths opened = lesson::openPaths({path.toStdString()});
    if (opened.lessons.size() != 1) {
        why = opened.unreadable.empty()
                  ? QCoreApplication::translate("LessonShelf", "%1 is not a lesson file.").arg(path)
                  : QString::fromStdString(opened.unreadable.front());
        return nullptr;
    }
    std::vector<Fault> faults;
    auto lesson = make(std::move(opened.lessons.front()), faults);
    lesson::Faults ignored;  // `lockstep check` reports them
    for (const lesson::LessonFile& file : opened.glossaries)
        lesson->glossary.add(lesson::Glossary::read(file.text, ignored));
    if (faults.empty()) return lesson;
    why = QString::fromStdString(lesson::toText({path.toStdString(), faults.front()}));
    return nullptr;
}

lesson::Progress LessonShelf::progressOf(const ShelfLesson& lesson) const {
    return store_.load(lesson.outline);
}

std::filesystem::file_time_type LessonShelf::lastOpened(const ShelfLesson& lesson) const {
    std::error_code error;
    return std::filesystem::last_write_time(store_.fileOf(lesson.outline.lesson), error);
}

QString LessonShelf::keep(const ShelfLesson& lesson, lesson::Progress& before,
                          lesson::Progress& progress) const {
    const FolderLock turn(QString::fromStdWString(store_.folder().wstring()));
    std::string why;
    if (store_.save(lesson.outline, before, progress, why)) before = progress;
    return QString::fromStdString(why);
}

WayOn findWayOn(const LessonShelf& shelf,
                const std::vector<std::shared_ptr<const ShelfLesson>>& lessons) {
    std::vector<lesson::Progress> progress;
    std::optional<std::pair<std::filesystem::file_time_type, std::size_t>> latest;
    for (std::size_t at = 0; at < lessons.size(); ++at) {
        progress.push_back(shelf.progressOf(*lessons[at]));
        if (!progress.back().started()) continue;
        latest = std::max(latest, std::optional(std::pair(shelf.lastOpened(*lessons[at]), at)));
    }
    // From there to the end, and round to what was passed over.
    const std::size_t start = latest ? latest->second : 0;
    for (std::size_t count = 0; count < lessons.size(); ++count) {
        const std::size_t at = (start + count) % lessons.size();
        if (!progress[at].done) return {lessons[at], progress[at], !latest};
    }
    return {};
}

}  // namespace lockstep::window
