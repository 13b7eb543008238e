// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/session_panel.h"

namespace lockstep::window {

SessionPanel::SessionPanel(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent), session_(session), look_(look) {
    connect(&session_, &Session::moved, this, &SessionPanel::invalidate);
}

void SessionPanel::invalidate() {
    stale_ = true;
    if (!isVisible() || !session_.hasRun()) return;
    stale_ = false;
    refresh();
}

void SessionPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (stale_) invalidate();
}

}  // namespace lockstep::window
