// SPDX-License-Identifier: GPL-3.0-or-later
// The user's own lectures: the one in the editor, the files used lately, and those in course packs.
#pragma once

#include <QObject>
#include <QString>
#include <cstddef>
#include <functional>
#include <memory>
#include <vector>

#include "window/lesson/shelf.h"

namespace lockstep::window {

class Author;
class Banner;
class CourseActions;
class Presenting;
class Settings;

class OwnLectures final : public QObject {
    Q_OBJECT

public:
    struct Parts {
        const LessonShelf& shelf;
        Settings& settings;
        Banner& banner;
        Presenting& presenting;
        Author& author;
        CourseActions& courses;
    };
    struct Entry {
        QString title;
        QString location;
        QString path;  // empty for a lecture in a pack or in the editor
        bool isMissing = false;
        std::function<void()> present;
        std::function<void()> edit;
        std::function<void()> exportSlides;
    };

    explicit OwnLectures(const Parts& parts) : parts_(parts) {}

    // The latest first. This includes missing files, whose drive may only be unplugged.
    std::vector<Entry> all();
    // Omits missing files, and reads no more files than it needs.
    std::vector<Entry> latest(std::size_t count) { return list(count, false); }

private:
    std::vector<Entry> list(std::size_t count, bool includesMissing);
    Entry entryOfFile(const QString& path);
    // Reports an error and returns null if the file is missing or invalid.
    std::shared_ptr<const ShelfLesson> load(const QString& path);

    Parts parts_;
};

}  // namespace lockstep::window
