// SPDX-License-Identifier: GPL-3.0-or-later
// Opens and removes course packs, and keeps the shelf in step with the installed ones.
#pragma once

#include <QObject>
#include <QString>

namespace lockstep::window {

class Banner;
class LessonShelf;
class Settings;

class PackFiles final : public QObject {
    Q_OBJECT

public:
    // Adds the packs from earlier sessions to the shelf. Results and errors go to the banner.
    PackFiles(LessonShelf& shelf, Settings& settings, Banner& banner, QWidget* window);

    // `path` is a folder, a zip file or a course.md. Opening a pack again updates it.
    bool open(const QString& path);
    void chooseAndOpen();
    // Asks first. The student's progress is kept.
    void confirmAndRemove(const QString& key);

Q_SIGNALS:
    // All pointers to the shelf's courses are now invalid. `key` is empty after a removal.
    void changed(const QString& key);

private:
    void remove(const QString& key, const QString& name);

    LessonShelf& shelf_;
    Settings& settings_;
    Banner& banner_;
    QWidget* window_;
};

}  // namespace lockstep::window
