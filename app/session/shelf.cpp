// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/shelf.h"

#include <algorithm>
#include <cctype>
#include <numeric>
#include <set>
#include <system_error>
#include <tuple>
#include <utility>

#include "base/message.h"
#include "lesson/images.h"
#include "lesson/reader.h"

namespace lockstep::session {

namespace {

std::shared_ptr<ShelfLesson> parseLesson(lesson::LessonFile file, std::vector<Fault>& faults) {
    lesson::Reading reading = lesson::readLesson(file.name, file.text);
    faults = std::move(reading.faults);
    // A lesson still opens without its images; `lockstep check` reports them.
    lesson::loadImages(reading.lesson, file);
    auto parsed = std::make_shared<ShelfLesson>();
    parsed->outline = lesson::outlineOf(reading.lesson, file.text);
    parsed->file = std::move(file);
    parsed->lesson = std::move(reading.lesson);
    return parsed;
}

std::shared_ptr<const ShelfLesson> parseFrontMatter(const std::string& id) {
    const auto file = lesson::embeddedLessonFile(id);
    const std::string_view whole = file->text;
    auto entry = std::make_shared<ShelfLesson>();
    entry->lesson.meta =
        lesson::readLesson(file->name, whole.substr(0, whole.find("\n## "))).lesson.meta;
    entry->outline.lesson = id;
    return entry;
}

// The length of the longest chain of prerequisites. The limit guards against cycles.
std::size_t depthOf(const ShelfLessons& lessons, const ShelfLesson& one, std::size_t limit) {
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

const lesson::Term* ShelfLesson::findTerm(std::string_view word) const {
    const lesson::Term* own = glossary.find(word);
    return own ? own : lesson::embeddedGlossary().find(word);
}

std::string ShelfCourse::name() const { return course.title.substr(0, course.title.find(':')); }

std::string ShelfCourse::description() const {
    const std::size_t start = course.title.find_first_not_of(": ", name().size());
    if (start == std::string::npos) return {};
    std::string rest = course.title.substr(start);
    rest[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(rest[0])));
    return rest;
}

int ShelfCourse::minutes() const {
    return std::accumulate(lessons.begin(), lessons.end(), 0, [](int sum, const auto& lesson) {
        return sum + lesson->lesson.meta.minutes;
    });
}

LessonShelf::LessonShelf(std::filesystem::path progressFolder, Lock lock, Listing listing)
    : store_(std::move(progressFolder)), lock_(std::move(lock)), listing_(listing) {}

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
        auto lesson = listing_ == Listing::complete ? find(id) : parseFrontMatter(id);
        if (!lesson) continue;
        auto& list = lesson->lesson.meta.isLecture ? all.lectures : all.lessons;
        list.push_back(std::move(lesson));
    }
    std::vector<std::pair<std::size_t, std::shared_ptr<const ShelfLesson>>> ranked;
    for (const auto& lesson : all.lessons)
        ranked.emplace_back(depthOf(all.lessons, *lesson, 20), lesson);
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

std::shared_ptr<const ShelfLesson> LessonShelf::find(const std::string& id) const {
    if (const auto found = parsed_.find(id); found != parsed_.end()) return found->second;
    auto file = lesson::embeddedLessonFile(id);
    if (!file) return nullptr;
    std::vector<Fault> ignored;  // the tests check the built-in lessons
    auto lesson = parseLesson(std::move(*file), ignored);
    if (lesson->lesson.pages.empty()) return nullptr;
    return parsed_[id] = std::move(lesson);
}

const ShelfLesson* LessonShelf::lessonAfter(const ShelfLesson& current) const {
    const bool isAdded = std::any_of(added_.begin(), added_.end(),
                                     [&](const auto& one) { return one.get() == &current; });
    bool isAfter = false;
    for (const auto& other : isAdded ? added_ : lessons()) {
        const bool isSameCourse = isAdded || other->lesson.meta.topic == current.lesson.meta.topic;
        if (isAfter && isSameCourse && !progressOf(*other).done) return other.get();
        isAfter = isAfter || other->lesson.meta.id == current.lesson.meta.id;
    }
    return nullptr;
}

bool LessonShelf::hasProgress(const std::string& id) const {
    std::error_code error;
    return std::filesystem::exists(store_.fileOf(id), error);
}

ShelfLessons LessonShelf::startedLessons() const {
    const std::vector<std::string> builtIn = lesson::embeddedLessonIds();
    std::set<std::string> ids(builtIn.begin(), builtIn.end());
    for (const auto& one : added_)
        ids.insert(one->lesson.meta.id);
    ShelfLessons started;
    for (const std::string& id : ids) {
        auto lesson = hasProgress(id) ? find(id) : nullptr;
        if (lesson && !lesson->lesson.meta.isLecture) started.push_back(std::move(lesson));
    }
    return started;
}

std::shared_ptr<const ShelfLesson> LessonShelf::open(const std::string& path, std::string& error) {
    lesson::OpenedPaths opened = lesson::openPaths({path});
    if (opened.lessons.size() != 1) {
        error = opened.unreadable.empty()
                    ? text::message("{path} is not a lesson file.", {{"path", path}})
                    : opened.unreadable.front();
        return nullptr;
    }
    std::vector<Fault> faults;
    auto lesson = parseLesson(std::move(opened.lessons.front()), faults);
    lesson::Faults ignored;  // `lockstep check` reports them
    for (const lesson::LessonFile& file : opened.glossaries)
        lesson->glossary.add(lesson::Glossary::read(file.text, ignored));
    if (faults.empty()) return lesson;
    error = lesson::toText({path, faults.front()});
    return nullptr;
}

void LessonShelf::add(std::shared_ptr<const ShelfLesson> lesson) {
    parsed_[lesson->lesson.meta.id] = lesson;
    const auto place = std::upper_bound(
        added_.begin(), added_.end(), lesson,
        [](const auto& a, const auto& b) { return a->lesson.meta.order < b->lesson.meta.order; });
    added_.insert(place, std::move(lesson));
}

std::shared_ptr<void> LessonShelf::lockProgress() const {
    return lock_ ? lock_(store_.folder()) : nullptr;
}

lesson::Progress LessonShelf::progressOf(const ShelfLesson& lesson) const {
    if (!lesson.lesson.pages.empty()) return store_.load(lesson.outline);
    const auto complete =
        hasProgress(lesson.outline.lesson) ? find(lesson.outline.lesson) : nullptr;
    return complete ? store_.load(complete->outline) : lesson::Progress();
}

std::filesystem::file_time_type LessonShelf::lastOpened(const ShelfLesson& lesson) const {
    std::error_code error;
    return std::filesystem::last_write_time(store_.fileOf(lesson.outline.lesson), error);
}

std::string LessonShelf::keep(const ShelfLesson& lesson, lesson::Progress& before,
                              lesson::Progress& progress) const {
    const auto lock = lockProgress();
    std::string error;
    if (store_.save(lesson.outline, before, progress, error)) before = progress;
    return error;
}

WayOn findWayOn(const LessonShelf& shelf, const ShelfLessons& lessons) {
    std::vector<lesson::Progress> progress;
    std::optional<std::pair<std::filesystem::file_time_type, std::size_t>> latest;
    for (std::size_t at = 0; at < lessons.size(); ++at) {
        progress.push_back(shelf.progressOf(*lessons[at]));
        if (!progress.back().started()) continue;
        latest = std::max(latest, std::optional(std::pair(shelf.lastOpened(*lessons[at]), at)));
    }
    // From there to the end, and then the lessons that were skipped.
    const std::size_t start = latest ? latest->second : 0;
    for (std::size_t count = 0; count < lessons.size(); ++count) {
        const std::size_t at = (start + count) % lessons.size();
        if (!progress[at].done) return {lessons[at], progress[at], !latest};
    }
    return {};
}

}  // namespace lockstep::session
