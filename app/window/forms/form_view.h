// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the diagram controller's open form in one window, and opens forms for that window's
// buttons.
#pragma once

#include <QMenu>
#include <QObject>
#include <QPointer>
#include <functional>
#include <utility>
#include <vector>

#include "kernel/offers.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::stage {
class Stage;
}

namespace lockstep::window {

class FormWidget;

class FormView final : public QObject {
public:
    // Must be destroyed before the session and the window.
    FormView(Session& session, const Look& look, QWidget* window);
    ~FormView() override;

    // The stage whose figure the anchors of forms refer to.
    void setStage(stage::Stage& stage);
    // Outside Set up, menus and popups open at the top left of a dock, if there is one.
    struct Dock {
        QWidget* window;
        QRect area;  // in global coordinates
    };
    void setDock(std::function<std::optional<Dock>()> dock) { dock_ = std::move(dock); }
    // Whether the controller currently serves this window.
    bool isActive() const { return session_.isInputWindow(window_); }
    // Call before passing input to the controller. A form opens at the global position `origin`,
    // unless the input came from the stage and the form has a small anchor there.
    session::DiagramController& activate(QPoint origin, bool isOnStage = false);

    // Acts, first asking for any open arguments.
    void perform(const Offer& offer, QPoint origin) { activate(origin).perform(offer); }
    void addOffers(QMenu& menu, const std::vector<Offer>& offers, QPoint origin);

    // The open menu, popup or in-place field, or null.
    QWidget* widget() const;
    // True during the press that has closed an in-place field.
    bool hasJustClosed() const { return hasJustClosed_; }

private:
    void refresh();
    void closeWidget();
    QRect anchorOf(const session::OpenForm& open) const;

    Session& session_;
    const Look& look_;
    QWidget* window_;
    QPointer<stage::Stage> stage_;
    std::function<std::optional<Dock>()> dock_;
    FormWidget* shown_ = nullptr;
    QString item_;
    QPoint origin_;
    bool isOnStage_ = true;
    bool hasJustClosed_ = false;
};

}  // namespace lockstep::window
