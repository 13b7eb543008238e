// SPDX-License-Identifier: GPL-3.0-or-later
// Adds a Qt signal to the prediction controller.
#pragma once

#include <QObject>
#include <functional>

#include "session/sandbox/prediction_controller.h"
#include "window/session.h"

namespace lockstep::window {

class NextAsker final : public QObject, public session::PredictionController {
    Q_OBJECT

public:
    NextAsker(Session& session, std::function<bool()> isBusy, QObject* parent = nullptr);

Q_SIGNALS:
    void changed();
};

}  // namespace lockstep::window
