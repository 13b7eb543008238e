// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the menus and forms of a PopupHost, which must outlive this view.
#pragma once

#include <QPointer>
#include <QWidget>

#include "session/diagram/popup_host.h"
#include "window/look.h"

namespace lockstep::window {

class FormWidget;

class HostedPopups {
public:
    HostedPopups(session::PopupHost& host, const Look& look, QWidget* parent);
    ~HostedPopups() { closeWidget(); }

    // An editor covers `over`, and anything else opens at `corner`. Both are global.
    void open(const std::shared_ptr<const figures::Form>& form, QPoint corner, const QRect& over);
    void openBelow(const figures::Response& response, const QWidget& button);
    // Says where the forms that the host opens by itself appear.
    void placeBelow(const QWidget& button);

    // Called after Tab has submitted an in-place form, with 1 or -1.
    std::function<void(int)> onTab;

private:
    void refresh();
    void closeWidget();

    session::PopupHost& host_;
    const Look& look_;
    QWidget* parent_;
    FormWidget* shown_ = nullptr;
    QPointer<QWidget> widget_;  // of `shown_`, which the window may destroy first
    QPoint corner_;
    QRect over_;
    session::Lifetime lifetime_;
};

}  // namespace lockstep::window
