// SPDX-License-Identifier: GPL-3.0-or-later
// Puts a lecture, a lesson or a run on the wall, and the presenter's window on the laptop.
#pragma once

#include <QObject>
#include <QPointer>
#include <memory>
#include <optional>

#include "window/presenting/presenter_window.h"
#include "window/presenting/wall.h"

namespace lockstep::window {

class MainWindow;
class NextAsker;
struct ShelfLesson;

class Presenting final : public QObject {
    Q_OBJECT

public:
    explicit Presenting(MainWindow& window);
    ~Presenting() override;

    // What is on screen: the page of a lesson, or a run. Where nothing is, it asks.
    void start();
    // Asks what to present.
    void choose();
    void presentRun();
    void presentLesson(const ShelfLesson& lesson, std::size_t page = 0);
    void end();

    // Null while nothing is presented.
    Wall* wall() const { return wall_; }
    PresenterWindow* presenter() const { return presenter_.get(); }

private:
    void open(Session& session, NextAsker& asker, Talk talk);
    void place();
    void finish();
    void presentFile();

    MainWindow& window_;
    // Of a lecture: the run and the lesson that are open in the window stay as they are.
    std::unique_ptr<Session> session_;
    std::unique_ptr<NextAsker> asker_;
    QPointer<Wall> wall_;
    std::unique_ptr<PresenterWindow> presenter_;
    std::unique_ptr<QObject> awake_;
};

}  // namespace lockstep::window
