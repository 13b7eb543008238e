// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/presenting/presenting.h"

#include <QGuiApplication>
#include <QScreen>
#include <utility>

#include "window/lesson/panel.h"
#include "window/main_window.h"
#include "window/next/asker.h"
#include "window/presenting/awake.h"
#include "window/presenting/talk_picker.h"
#include "window/presenting/wall_commands.h"
#include "window/presenting/wall_cover.h"
#include "window/runs/run_files.h"
#include "window/stage_view.h"
#include "window/widgets/banner.h"
#include "window/workspace.h"

namespace lockstep::window {

using lesson::Stop;

Presenting::Presenting(MainWindow& window) : QObject(&window), window_(window) {
    // What is plugged in or out changes the places of the windows, and nothing else.
    connect(qGuiApp, &QGuiApplication::screenAdded, this, &Presenting::place, Qt::QueuedConnection);
    connect(qGuiApp, &QGuiApplication::screenRemoved, this, &Presenting::place,
            Qt::QueuedConnection);
}

Presenting::~Presenting() { delete wall_; }

// --- What to present ----------------------------------------------------------------------------

void Presenting::start() {
    if (wall_) return;
    if (!window_.isInWorkspace()) return choose();
    const auto lesson = window_.lessonPanel().lesson();
    const Session& session = window_.session();
    const bool isOnPage = lesson && session.lesson().isOnPage();
    isOnPage ? presentLesson(*lesson, window_.lessonPanel().pageNumber()) : presentRun();
}

void Presenting::choose() {
    if (wall_) return;
    auto* picker = new TalkPicker(window_.lessonPanel().shelf(), window_.session(), window_.look());
    // The sheet is gone before something else comes in its place.
    const auto then = [this, picker](auto signal, const std::function<void()>& work) {
        connect(
            picker, signal, this,
            [this, work] {
                window_.sheets().close();
                work();
            },
            Qt::QueuedConnection);
    };
    connect(
        picker, &TalkPicker::lessonChosen, this,
        [this](const QString& id) {
            window_.sheets().close();
            if (const auto lesson = window_.lessonPanel().shelf().find(id)) presentLesson(*lesson);
        },
        Qt::QueuedConnection);
    then(&TalkPicker::runChosen, [this] {
        window_.enterWorkspace();
        presentRun();
    });
    then(&TalkPicker::topicChosen, [this] {
        window_.chooseTopic(tr("What to step through"), [this](const TopicInterface& topic) {
            window_.startTopic(topic, false);
            if (window_.session().hasRun()) presentRun();
        });
    });
    then(&TalkPicker::fileChosen, [this] { presentFile(); });
    window_.sheets().open(tr("What to present"), {}, picker, 900);
    picker->focusFirst();
}

void Presenting::presentFile() {
    if (window_.files().chooseAndOpen()) start();
}

void Presenting::presentRun() {
    const auto& run = window_.session().run().sharedTimeline();
    Talk talk{window_.session().runName(), lesson::stopsOf(run), {}};
    // A copy of it shows what comes next.
    if (!talk.stops.empty()) {
        const OpenedRun copy = openRun(sessionOf(*run), talk.title, window_.catalog());
        if (copy.timeline) talk.ahead = lesson::stopsOf(copy.timeline);
    }
    open(window_.session(), window_.asker(), std::move(talk));
}

void Presenting::presentLesson(const ShelfLesson& lesson, std::size_t page) {
    std::vector<Fault> faults;
    const Catalog& catalog = window_.catalog();
    Talk talk{QString::fromStdString(lesson.lesson.meta.title),
              lesson::stopsOf(lesson.lesson, catalog, faults),
              lesson::stopsOf(lesson.lesson, catalog, faults)};
    if (!faults.empty()) {
        window_.banner().complain(
            QString::fromStdString(lesson::toText({lesson.file.name, faults.front()})));
    }
    if (talk.stops.empty()) return;
    talk.minutes = lesson.lesson.meta.minutes;
    while (talk.first + 1 < talk.stops.size() && talk.stops[talk.first].page < page)
        ++talk.first;
    session_ = std::make_unique<Session>(catalog);
    session_->playback().setSpeed(window_.session().playback().speed());
    asker_ = std::make_unique<NextAsker>(*session_, [] { return false; });
    open(*session_, *asker_, std::move(talk));
}

// --- The windows --------------------------------------------------------------------------------

void Presenting::open(Session& session, NextAsker& asker, Talk talk) {
    window_.session().playback().pause();
    wall_ = new Wall(session, window_.look(), window_.figures(), std::move(talk), asker);
    presenter_ = std::make_unique<PresenterWindow>(*wall_, session, window_.look());
    awake_ = std::make_unique<Awake>(nullptr);
    connect(wall_, &Wall::ended, this, &Presenting::finish, Qt::QueuedConnection);
    connect(&wall_->commands(), &WallCommands::notesAsked, this,
            [this] { presenter_->setVisible(!presenter_->isVisible()); });
    wall_->cover().setPointer([this] { return presenter_ ? presenter_->pointer() : std::nullopt; });
    place();
    wall_->activateWindow();
    wall_->view().stage()->setFocus();
}

// The wall has the screen that is not the window's. On one screen the presenter's window would lie
// over the picture: there it comes when it is asked for.
void Presenting::place() {
    if (!wall_) return;
    const QScreen* laptop = window_.screen();
    const QScreen* other = laptop;
    for (const QScreen* screen : QGuiApplication::screens()) {
        if (screen != laptop) other = screen;
    }
    wall_->fill(*other);
    presenter_->setVisible(other != laptop);
    if (other != laptop) presenter_->setGeometry(laptop->availableGeometry());
}

void Presenting::end() {
    if (wall_) wall_->close();
}

void Presenting::finish() {
    if (!wall_) return;
    presenter_.reset();
    delete wall_;
    asker_.reset();
    session_.reset();
    awake_.reset();
    window_.activateWindow();
    if (window_.isInWorkspace()) window_.workspace().stage().stage()->setFocus();
}

}  // namespace lockstep::window
