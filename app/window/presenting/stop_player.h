// SPDX-License-Identifier: GPL-3.0-or-later
// Adds a frame timer and Qt signals to the presentation controller.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <utility>

#include "session/presentation/presentation_controller.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class StopPlayer final : public QObject, public session::PresentationController {
    Q_OBJECT

public:
    StopPlayer(Session& session, const Look& look, session::Presentation shown, QObject* parent)
        : QObject(parent), PresentationController(session.simulation(), std::move(shown), [&look] {
              return !look.reducedMotion();
          }) {
        connect(&frames_, &QTimer::timeout, this,
                [this] { tick(static_cast<double>(sinceFrame_.restart()) / 1000); });
        stopEntered.subscribe([this] { Q_EMIT stopChanged(); });
        viewChanged.subscribe([this] { Q_EMIT changed(); });
        connect(this, &StopPlayer::changed, this, [this] {
            if (!isAnimating()) {
                frames_.stop();
            } else if (!frames_.isActive()) {
                sinceFrame_.start();
                frames_.start(Session::frameMilliseconds);
            }
        });
    }

Q_SIGNALS:
    void changed();
    void stopChanged();

private:
    QTimer frames_;
    QElapsedTimer sinceFrame_;
};

}  // namespace lockstep::window
