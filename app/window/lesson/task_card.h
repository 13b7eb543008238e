// SPDX-License-Identifier: GPL-3.0-or-later
// The part of a lesson screen below its text: a question, a goal or a list.
#pragma once

#include <QWidget>

namespace lockstep::window {

class TaskCard : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;

    // Gives up spacing and details in order to fit.
    virtual void setCompact(bool compact) = 0;

Q_SIGNALS:
    // Its content needs a different height.
    void resized();
};

}  // namespace lockstep::window
