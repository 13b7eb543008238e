// SPDX-License-Identifier: GPL-3.0-or-later
// Gives the keyboard back to the diagram after an action, so that Space plays and the arrow keys
// step.
#pragma once

#include <QObject>
#include <QWidget>

namespace lockstep::window {

// Where a keyboard user works through a task, their place must not be lost.
enum class FocusReturnFor { anyInput, mouseOnly };

// The controls inside `area` hand the focus to `diagram` after a click on a button, or when their
// menu, list, form or sheet closes. A nested area can have its own rule.
void returnFocusAfterActions(QWidget& area, QWidget& diagram,
                             FocusReturnFor input = FocusReturnFor::anyInput);

// Carries this out. It filters the events of the whole application.
class FocusReturn final : public QObject {
public:
    FocusReturn();

    // Call when this control has finished an action in another way.
    static void returnFrom(QWidget& control, bool isByMouse);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    // Esc after the mouse still counts as the mouse.
    enum class Input { mouse, key, escape };

    Input lastInput_ = Input::key;
};

}  // namespace lockstep::window
