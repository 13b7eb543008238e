// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the menus and forms that one part of the builder opens.
#pragma once

#include <QPointer>
#include <QWidget>

#include "builder/popup_host.h"
#include "window/look.h"

namespace lockstep::window {

class FormWidget;

class BuilderPopups {
public:
    BuilderPopups(builder::BuilderController& controller, const Look& look, QWidget* parent);
    ~BuilderPopups() { closeWidget(); }

    // An editor covers `over`, and anything else opens at `corner`. Both are global.
    void open(const std::shared_ptr<const figures::Form>& form, QPoint corner, const QRect& over);
    void openBelow(const figures::Response& response, const QWidget& button);

private:
    void refresh();
    void closeWidget();

    builder::PopupHost host_;
    const Look& look_;
    QWidget* parent_;
    FormWidget* shown_ = nullptr;
    QPointer<QWidget> widget_;  // of `shown_`, which the window may destroy first
    QPoint corner_;
    QRect over_;
};

}  // namespace lockstep::window
