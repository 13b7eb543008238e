// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/banner.h"

#include "window/call_later.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

Banner::Banner(QWidget* parent)
    : QFrame(parent),
      text_(new QLabel(this)),
      action_(makeButton({}, "link", this)),
      close_(new QToolButton(this)) {
    setAccessibleName(tr("Message"));
    text_->setWordWrap(true);
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    text_->setTextFormat(Qt::PlainText);
    setRole(close_, "link");
    close_->setText(u"✕"_s);
    close_->setAccessibleName(tr("Dismiss"));
    addToBox(rowIn(this, {24, 6, 12, 6}, -1), {{text_, 1}, action_, close_});
    action_->setFocusPolicy(Qt::TabFocus);
    setUpDelay(hide_, 6000, this, [this] { underMouse() ? hide_.start() : hide(); });
    connect(close_, &QToolButton::clicked, this, &Banner::hide);
    hide();
}

void Banner::complain(const QString& line) {
    setState(this, "warning");
    text_->setText(line);
    action_->hide();
    hide_.stop();
    isSeen_ = false;
    update();
    show();
    announce(*this, line);
}

void Banner::inform(const QString& line, const QString& action) {
    complain(line);
    action_->setText(action);
    action_->setVisible(!action.isEmpty());
    setState(this, "lit");
    hide_.start();
}

void Banner::dismissIfSeen() {
    if (isSeen_) hide();
}

void Banner::paintEvent(QPaintEvent* event) {
    isSeen_ = true;
    QFrame::paintEvent(event);
}

}  // namespace lockstep::window
