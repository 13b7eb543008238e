// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/session.h"

#include <algorithm>

namespace lockstep::window {

Session::Session(const Catalog& catalog, QObject* parent) : QObject(parent), run_(catalog) {
    constexpr int frameMilliseconds = 16;
    frameTimer_.setTimerType(Qt::PreciseTimer);
    frameTimer_.setInterval(frameMilliseconds);
    connect(&frameTimer_, &QTimer::timeout, this, [this] {
        // The limit keeps the run from jumping after the window has been busy.
        playback_.advance(std::min(static_cast<double>(sinceFrame_.restart()) / 1000, 0.1));
    });
    playback_.changed.subscribe([this] {
        if (playback_.isPlaying() != frameTimer_.isActive()) {
            sinceFrame_.start();
            playback_.isPlaying() ? frameTimer_.start() : frameTimer_.stop();
        }
        Q_EMIT playbackChanged();
    });

    const auto showMessage = [this](const std::string& text) {
        tell(QString::fromStdString(text));
    };
    playback_.message.subscribe(showMessage);
    run_.message.subscribe(showMessage);
    run_.replaced.subscribe([this] {
        if (!timeline().setup().find(focusServer_.toStdString())) setFocusServer({});
        Q_EMIT runChanged();
    });
    run_.moved.subscribe([this](session::Move move) { Q_EMIT moved(move); });
    run_.historyChanged.subscribe([this] { Q_EMIT historyChanged(); });
    run_.timeShown.subscribe([this](Time time) { Q_EMIT timeShown(time); });

    lesson_.pageOpening.subscribe([this] {
        Q_EMIT selectionForgotten();
        setFocusServer({});
        pointAt({});
    });
    lesson_.changed.subscribe([this] { Q_EMIT lessonChanged(); });
    lesson_.viewChanged.subscribe([this] { Q_EMIT askingChanged(); });
    lesson_.heldBack.subscribe([this] { Q_EMIT heldBack(); });
    lesson_.runLeft.subscribe([this](const session::LeftRun& left) {
        if (!sandbox_.isUnchangedScenario(*left.timeline)) Q_EMIT runLeft(left);
    });
}

void Session::setFocusServer(const QString& name) {
    if (name == focusServer_) return;
    focusServer_ = name;
    Q_EMIT focusChanged();
}

}  // namespace lockstep::window
