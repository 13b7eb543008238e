// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons at the bottom of a lesson's column. Exactly one of them is the primary button.
#pragma once

#include <QBoxLayout>
#include <QFrame>
#include <QPushButton>
#include <vector>

#include "window/look.h"

namespace lockstep::window {

// The footer and the bar below the diagram have the same height.
int lessonFooterHeight(const Look& window);

class LessonFooter final : public QFrame {
public:
    LessonFooter(const Look& look, QWidget* parent);

    QPushButton* back() { return back_; }
    QPushButton* skip() { return skip_; }
    QPushButton* secondary() { return secondary_; }
    QPushButton* primary() { return primary_; }
    std::vector<QWidget*> focusOrder() const { return {back_, skip_, secondary_, primary_}; }

    // An empty text hides the button.
    void setSecondary(const QString& text);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void placeSecondary();

    QVBoxLayout* rows_;
    QHBoxLayout* row_;
    QPushButton* back_;
    QPushButton* skip_;
    QPushButton* secondary_;
    QPushButton* primary_;
};

}  // namespace lockstep::window
