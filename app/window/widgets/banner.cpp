// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/banner.h"

#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

Banner::Banner(QWidget* parent)
    : QFrame(parent), text_(new QLabel(this)), close_(new QToolButton(this)) {
    setAccessibleName(tr("Message"));
    text_->setWordWrap(true);
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    text_->setTextFormat(Qt::PlainText);
    setRole(close_, "link");
    close_->setText(u"✕"_s);
    close_->setAccessibleName(tr("Dismiss"));
    auto* layout = rowIn(this, {24, 6, 12, 6}, -1);
    layout->addWidget(text_, 1);
    layout->addWidget(close_);
    hide_.setSingleShot(true);
    hide_.setInterval(6000);
    connect(&hide_, &QTimer::timeout, this, &Banner::hide);
    connect(close_, &QToolButton::clicked, this, &Banner::hide);
    hide();
}

void Banner::complain(const QString& line) {
    setState(this, "warning");
    text_->setText(line);
    hide_.stop();
    isSeen_ = false;
    update();
    show();
    announce(*this, line);
}

void Banner::inform(const QString& line) {
    complain(line);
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
