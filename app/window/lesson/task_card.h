// SPDX-License-Identifier: GPL-3.0-or-later
// The part of a lesson screen below its text: a question, a goal or a list.
#pragma once

#include <QWidget>

namespace lockstep::window {

class TaskCard : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;

    // Shows the current state of the task.
    virtual void refresh() {}
    // A denser card gives up spacing and details in order to fit.
    enum class Density { full, reduced, compact };
    virtual void setDensity(Density density) = 0;
    // Whether the card would rather be compact than lose the text above it.
    virtual bool needsText() const { return false; }

Q_SIGNALS:
    // Its content needs a different height.
    void resized();
};

}  // namespace lockstep::window
