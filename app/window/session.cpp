// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/session.h"

#include <QGuiApplication>
#include <QWindow>
#include <algorithm>
#include <utility>

#include "window/call_later.h"

namespace lockstep::window {

namespace {

constexpr int hiddenPollMilliseconds = 250;

bool isEveryWindowHidden() {
    const QWindowList windows = QGuiApplication::topLevelWindows();
    return !windows.isEmpty() && std::none_of(windows.begin(), windows.end(),
                                              [](const QWindow* one) { return one->isExposed(); });
}

}  // namespace

Session::Session(const Catalog& catalog, QObject* parent)
    : QObject(parent), simulation_(catalog), reach_(simulation_.setUp, catalog) {
    const auto showReports = [this] {
        for (const std::string& report : savedFiles_->takeReports())
            Q_EMIT savedFileReported(QString::fromStdString(report));
    };
    savedFiles_->setReportListener([this, showReports] { callQueued(this, showReports); });
    frameTimer_.setTimerType(Qt::PreciseTimer);
    frameTimer_.setInterval(frameMilliseconds);
    connect(&frameTimer_, &QTimer::timeout, this, [this] {
        // The run waits while nobody can see it.
        const bool isHidden = isEveryWindowHidden();
        if (const int interval = isHidden ? hiddenPollMilliseconds : frameMilliseconds;
            interval != frameTimer_.interval())
            frameTimer_.setInterval(interval);
        if (isHidden) return;
        // The limit keeps the run from jumping after the window has been busy.
        playback().tick(std::min(static_cast<double>(sinceFrame_.restart()) / 1000, 0.1));
        runFramesIfNeeded();
    });
    playback().changed.subscribe([this] {
        runFramesIfNeeded();
        Q_EMIT playbackChanged();
    });

    playback().cueChanged.subscribe([this] { Q_EMIT cueChanged(); });
    presenter().changed.subscribe([this] { Q_EMIT presenterChanged(); });
    run().message.subscribe(
        [this](const std::string& text) { tell(QString::fromStdString(text)); });
    run().replaced.subscribe([this] {
        if (!timeline().setup().find(focusServer_.toStdString())) setFocusServer({});
        Q_EMIT runChanged();
    });
    playback().animationChanged.subscribe([this] { Q_EMIT animationChanged(); });
    run().moved.subscribe([this](session::Move move) {
        runFramesIfNeeded();
        Q_EMIT moved(move);
    });
    run().historyChanged.subscribe([this] { Q_EMIT historyChanged(); });
    run().timeShown.subscribe([this](Time time) { Q_EMIT timeShown(time); });

    diagram().figureChanged.subscribe([this] { Q_EMIT figureChanged(); });
    diagram().formChanged.subscribe([this] { Q_EMIT formChanged(); });
    setUp().changed.subscribe([this] {
        const bool isOpen = isSettingUp();
        if (std::exchange(wasSettingUp_, isOpen) != isOpen) Q_EMIT setUpToggled(isOpen);
        Q_EMIT setUpChanged();
    });

    lesson().pageOpening.subscribe([this] {
        Q_EMIT selectionForgotten();
        setFocusServer({});
        pointAt({});
    });
    lesson().changed.subscribe([this] { Q_EMIT lessonChanged(); });
    lesson().viewChanged.subscribe([this] { Q_EMIT askingChanged(); });
    lesson().heldBack.subscribe([this] { Q_EMIT heldBack(); });
    lesson().runLeft.subscribe([this](const session::LeftRun& left) {
        if (!sandbox().isUnchangedScenario(*left.timeline)) Q_EMIT runLeft(left);
    });
    watchStageBar();
}

Session::~Session() { savedFiles_->setReportListener({}); }

void Session::watchStageBar() {
    setUpDelay(stageBarTimer_, 0, this, [this] {
        if (hasRun()) Q_EMIT stageBarChanged();
    });
    const auto schedule = [this] { stageBarTimer_.start(); };
    for (const auto signal :
         {&Session::runChanged, &Session::playbackChanged, &Session::cueChanged})
        connect(this, signal, this, schedule);
    // The steps between two cues change nothing in it.
    connect(this, &Session::moved, this, [this, schedule] {
        if (playback().mode() == session::Playback::Mode::paused) schedule();
    });
    run().acted.subscribe(schedule);
}

void Session::setRunBorrowed(const QObject* editor, bool isBorrowed) {
    if (isBorrowed) {
        borrowers_.insert(editor);
    } else {
        borrowers_.erase(editor);
    }
}

QString Session::retrySaving() {
    const auto failure = savedFiles_->failure() ? savedFiles_->flush() : std::nullopt;
    return failure ? QString::fromStdString(failure->message()) : QString();
}

void Session::runFramesIfNeeded() {
    if (playback().isAnimating() == frameTimer_.isActive()) return;
    sinceFrame_.start();
    playback().isAnimating() ? frameTimer_.start() : frameTimer_.stop();
}

void Session::setInputWindow(const QObject* window) {
    if (window == inputWindow_) return;
    inputWindow_ = window;
    diagram().closeForm();
    Q_EMIT figureChanged();
}

void Session::setFocusServer(const QString& name) {
    if (name == focusServer_) return;
    focusServer_ = name;
    Q_EMIT focusChanged();
}

}  // namespace lockstep::window
