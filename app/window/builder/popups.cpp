// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/builder/popups.h"

#include <utility>

#include "window/forms/form_widget.h"

namespace lockstep::window {

BuilderPopups::BuilderPopups(builder::BuilderController& controller, const Look& look,
                             QWidget* parent)
    : host_(controller), look_(look), parent_(parent) {
    host_.changed.subscribe([this] { refresh(); });
}

void BuilderPopups::open(const std::shared_ptr<const figures::Form>& form, QPoint corner,
                         const QRect& over) {
    corner_ = corner;
    over_ = over;
    host_.open(form);
}

void BuilderPopups::openBelow(const figures::Response& response, const QWidget& button) {
    const QPoint corner = button.mapToGlobal(button.rect().bottomLeft());
    open(response.form, corner, {corner, QSize()});
}

void BuilderPopups::refresh() {
    if (widget_ && shown_->current()) return shown_->refresh(over_);
    closeWidget();
    if (!host_.form()) return;
    const figures::Form& form = host_.form()->form;
    shown_ = form.submit ? makeFormPopup(host_, look_, parent_->window())
                         : makeFormMenu(host_, look_, parent_->window());
    widget_ = &shown_->widget();
    shown_->openAt(form.style == figures::Form::Style::editor ? over_
                                                              : QRect(corner_, QSize(1, 1)));
}

void BuilderPopups::closeWidget() {
    QWidget* closing = std::exchange(widget_, nullptr);
    if (!closing) return;
    shown_->detach();
    closing->hide();
    closing->deleteLater();
}

}  // namespace lockstep::window
