// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/footer.h"

#include <QCoreApplication>

#include "window/lesson/screen.h"
#include "window/widgets/double_click_guard.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

int lessonFooterHeight(const Look& window) {
    return window.pixels(window.height() == Look::Height::usual ? 76 : 44);
}

LessonFooter::LessonFooter(const Look& look, QWidget* parent)
    : QFrame(parent),
      rows_(columnIn(this)),
      row_(new QHBoxLayout),
      back_(new QPushButton(QCoreApplication::translate("LessonFooter", "‹ Back"), this)),
      skip_(new QPushButton(QCoreApplication::translate("LessonFooter", "Skip"), this)),
      secondary_(new QPushButton(this)),
      primary_(new QPushButton(this)) {
    setRole(this, "foot");
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setRole(back_, "plain");
    setRole(skip_, "plain");
    setRole(primary_, "primary");
    back_->setAccessibleName(QCoreApplication::translate("LessonFooter", "Back"));
    rows_->addLayout(row_);
    row_->addWidget(back_);
    row_->addStretch(1);
    for (QPushButton* button : {skip_, secondary_, primary_}) {
        row_->addWidget(button);
        ignoreDoubleClicks(*button);
    }
    skip_->hide();
    secondary_->hide();
    const auto applyLook = [this, &look] {
        // Back has no outline, so its text lines up with the text above.
        const int backPadding = look.pixels(7);
        rows_->setContentsMargins(lessonMargin(look) - backPadding, look.pixels(4),
                                  lessonMargin(look), look.pixels(4));
        rows_->setSpacing(look.pixels(4));
        row_->setSpacing(look.pixels(7));
    };
    applyLook();
    connect(&look, &Look::changed, this, applyLook);
}

void LessonFooter::setSecondary(const QString& text) {
    secondary_->setText(text);
    secondary_->setVisible(!text.isEmpty());
    placeSecondary();
}

void LessonFooter::resizeEvent(QResizeEvent* event) {
    QFrame::resizeEvent(event);
    placeSecondary();
}

// In a narrow column, the secondary button gets a row of its own.
void LessonFooter::placeSecondary() {
    int needed = rows_->contentsMargins().left() + rows_->contentsMargins().right();
    for (const QWidget* button : focusOrder()) {
        if (!button->isHidden()) needed += button->sizeHint().width() + row_->spacing();
    }
    const bool fits = needed - row_->spacing() <= width();
    if (fits == (row_->indexOf(secondary_) >= 0)) return;
    (fits ? static_cast<QLayout*>(rows_) : row_)->removeWidget(secondary_);
    fits ? row_->insertWidget(row_->indexOf(primary_), secondary_)
         : rows_->insertWidget(0, secondary_);
}

}  // namespace lockstep::window
