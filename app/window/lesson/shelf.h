// SPDX-License-Identifier: GPL-3.0-or-later
// The lessons at hand: those in the program, and files that were opened.
#pragma once

#include <QString>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "lesson/course.h"
#include "lesson/files.h"
#include "lesson/glossary.h"
#include "lesson/lesson.h"
#include "lesson/progress.h"

namespace lockstep::window {

struct ShelfLesson {
    lesson::LessonFile file;
    lesson::Lesson lesson;
    lesson::Outline outline;         // what progress is kept by
    lesson::Glossary glossary = {};  // from the folder of an opened file

    // The lesson's own definition, or else the built-in one. Null if there is neither.
    const lesson::Term* findTerm(std::string_view word) const {
        const lesson::Term* own = glossary.find(word);
        return own ? own : lesson::embeddedGlossary().find(word);
    }
};

// A topic's lessons in their order, and what they are for.
struct ShelfCourse {
    lesson::Course course;
    std::vector<std::shared_ptr<const ShelfLesson>> lessons;
    std::vector<std::shared_ptr<const ShelfLesson>> lectures = {};  // the shortest first

    // "Raft" of "Raft: many servers, one leader".
    QString name() const;
    // "Many servers, one leader" of the same title.
    QString description() const;
    int minutes() const;
};

// Parsing every built-in lesson is too slow for startup, so each is parsed when it is first needed.
class LessonShelf {
public:
    // Progress is kept in this folder.
    explicit LessonShelf(const QString& progressFolder);

    // In the order of learning: by course, as their authors count them, and by what each needs.
    const std::vector<std::shared_ptr<const ShelfLesson>>& lessons() const {
        return contents().lessons;
    }
    const std::vector<ShelfCourse>& courses() const { return contents().courses; }
    // What is ready to be given in a room; none of them is among the lessons.
    const std::vector<std::shared_ptr<const ShelfLesson>>& lectures() const {
        return contents().lectures;
    }
    // The lessons that have saved progress, in the order of their ids.
    std::vector<std::shared_ptr<const ShelfLesson>> startedLessons() const;
    // The course that this lesson belongs to; null for one from a file of another topic.
    const ShelfCourse* courseOf(const lesson::Lesson& lesson) const;
    // Null if the topic has no lessons.
    const ShelfCourse* findCourse(const std::string& topic) const;
    // A lesson or a lecture.
    std::shared_ptr<const ShelfLesson> find(const QString& id) const;

    // Reads a lesson's file. Null, and why, with its place, if it is faulty.
    std::shared_ptr<const ShelfLesson> open(const QString& path, QString& why);

    const std::filesystem::path& progressFolder() const { return store_.folder(); }

    lesson::Progress progressOf(const ShelfLesson& lesson) const;
    // When it was kept last.
    std::filesystem::file_time_type lastOpened(const ShelfLesson& lesson) const;
    // Keeps what has changed since `before`, which another window may have added to meanwhile:
    // both are then what is kept. Says why if it cannot be; empty if it was.
    QString keep(const ShelfLesson& lesson, lesson::Progress& before,
                 lesson::Progress& progress) const;

private:
    struct Contents {
        std::vector<std::shared_ptr<const ShelfLesson>> lessons;
        std::vector<std::shared_ptr<const ShelfLesson>> lectures;
        std::vector<ShelfCourse> courses;
    };

    const Contents& contents() const;
    void readLessons(Contents& all) const;
    static void sortIntoCourses(Contents& all);

    mutable std::map<QString, std::shared_ptr<const ShelfLesson>> parsed_;  // by id
    mutable std::optional<Contents> contents_;
    lesson::ProgressStore store_;
};

// Where to begin, or to go on: with the lesson that was opened last, or the next one after it.
struct WayOn {
    std::shared_ptr<const ShelfLesson> lesson;  // null: all are done
    lesson::Progress progress;
    bool isBeginning = false;  // none of them was begun
};
// Through some lessons, or all of them, in their order.
WayOn findWayOn(const LessonShelf& shelf,
                const std::vector<std::shared_ptr<const ShelfLesson>>& lessons);

}  // namespace lockstep::window
