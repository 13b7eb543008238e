// SPDX-License-Identifier: GPL-3.0-or-later
// Animates the steps that a lesson has recorded, at a pace that can be followed.
#pragma once

#include <QObject>
#include <QTimer>
#include <optional>

#include "lesson/page_player.h"
#include "window/session.h"

namespace lockstep::window {

class RecordingPlayer final : public QObject {
    Q_OBJECT

public:
    explicit RecordingPlayer(Session& session);

    // Plays the session's run from where it is to the end of the recording.
    void play(const lesson::Recording& recording);
    void stop();

Q_SIGNALS:
    // The run is at the end, whoever moved it there. Emitted from the event loop.
    void arrived();

private:
    bool isOnBranch() const;
    void checkArrival();

    Session& session_;
    std::optional<lesson::Recording> recording_;
    std::weak_ptr<const Timeline> run_;
    QTimer arrival_;
};

}  // namespace lockstep::window
