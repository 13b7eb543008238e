// SPDX-License-Identifier: GPL-3.0-or-later
// A panel that shows something of the run. It keeps up with it as long as it is seen: what nobody
// sees is not worth the time of a step.
#pragma once

#include <QWidget>

#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class SessionPanel : public QWidget {
protected:
    SessionPanel(Session& session, const Look& look, QWidget* parent);

    // Shows the run as it is now; there is one.
    virtual void refresh() = 0;
    // To be refreshed, now or once it is seen. Each step does that.
    void invalidate();
    void showEvent(QShowEvent* event) override;

    Session& session_;
    const Look& look_;
    bool stale_ = true;
};

}  // namespace lockstep::window
