// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/footer.h"

#include <QCoreApplication>

#include "window/lesson/screen.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

int lessonFooterHeight(const Look& window) {
    return window.pixels(window.height() == Look::Height::usual ? 76 : 44);
}

LessonFooter::LessonFooter(const Look& look, QWidget* parent)
    : QFrame(parent),
      back_(new QPushButton(QCoreApplication::translate("LessonFooter", "‹ Back"), this)),
      skip_(new QPushButton(QCoreApplication::translate("LessonFooter", "Skip"), this)),
      secondary_(new QPushButton(this)),
      primary_(new QPushButton(this)) {
    setRole(this, "foot");
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setRole(back_, "plain");
    setRole(skip_, "plain");
    setRole(primary_, "primary");
    back_->setAccessibleName(QCoreApplication::translate("LessonFooter", "Back"));
    QHBoxLayout* row = rowIn(this);
    row->addWidget(back_);
    row->addStretch(1);
    for (QPushButton* button : {skip_, secondary_, primary_})
        row->addWidget(button);
    skip_->hide();
    secondary_->hide();
    const auto applyLook = [row, &look] {
        // Back has no outline, so its text lines up with the text above.
        const int backPadding = look.pixels(7);
        row->setContentsMargins(lessonMargin(look) - backPadding, look.pixels(4),
                                lessonMargin(look), look.pixels(4));
        row->setSpacing(look.pixels(7));
    };
    applyLook();
    connect(&look, &Look::changed, this, applyLook);
}

void LessonFooter::setSecondary(const QString& text) {
    secondary_->setText(text);
    secondary_->setVisible(!text.isEmpty());
}

}  // namespace lockstep::window
