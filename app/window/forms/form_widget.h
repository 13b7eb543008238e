// SPDX-License-Identifier: GPL-3.0-or-later
// The three widgets that can show an open form.
#pragma once

#include <QMenu>
#include <QRect>
#include <QWidget>
#include <cstddef>

#include "session/diagram/diagram_controller.h"
#include "window/look.h"

namespace lockstep::window {

class FormWidget {
public:
    // Requires an open form.
    explicit FormWidget(session::FormHost& owner) : host_(owner), id_(owner.form()->id) {}
    virtual ~FormWidget() = default;

    virtual QWidget& widget() = 0;
    // The anchor is in global coordinates.
    virtual void openAt(const QRect& anchor) = 0;
    // Shows the current values and error.
    virtual void refresh(const QRect& anchor) = 0;

    // Null once the form has closed. The widget may still get events after that.
    const session::OpenForm* current() const;
    void detach() { isDetached_ = true; }

protected:
    session::FormHost& host() const { return host_; }
    void pressButton(std::size_t index) const;
    // Closes the form, and shows its error in the status line.
    void dismiss() const;

private:
    session::FormHost& host_;
    std::size_t id_;
    bool isDetached_ = false;
};

// The window owns the results. A menu calls `doubleClick` with its item if the click that opened
// it is repeated.
FormWidget* makeFormMenu(session::FormHost& host, const Look& look, QWidget* window,
                         const std::function<void(const std::string&)>& doubleClick = {});
FormWidget* makeFormPopup(session::FormHost& host, const Look& look, QWidget* window);
// Tab calls `submitAndMove` with 1, and Shift+Tab with -1.
FormWidget* makeInPlaceEditor(session::FormHost& host, const Look& look, QWidget* window,
                              const std::function<void(int)>& submitAndMove);

// Adds an entry for each button, with a mnemonic or with the reason why it is disabled.
void addMenuEntries(QMenu& menu, const std::vector<figures::Form::Button>& buttons,
                    const std::function<void(std::size_t)>& press);
// The form's title and its read-only details.
QWidget* makeFormHeading(const figures::Form& form, const char* titleRole, QWidget* parent);
// A place within `bounds` that leaves the anchor visible: below a low one, and beside a tall one.
QPoint placeNear(const QRect& anchor, QSize size, const QRect& bounds);
// The window if a popup of this size fits into it, and otherwise its screen.
QRect popupBounds(const QWidget& window, QSize size);

}  // namespace lockstep::window
