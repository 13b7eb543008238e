// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/forms/hosted_popups.h"

#include <utility>

#include "window/forms/form_widget.h"

namespace lockstep::window {

HostedPopups::HostedPopups(session::PopupHost& host, const Look& look, QWidget* parent)
    : host_(host), look_(look), parent_(parent) {
    host_.changed.subscribe(lifetime_, [this] { refresh(); });
}

void HostedPopups::open(const std::shared_ptr<const figures::Form>& form, QPoint corner,
                        const QRect& over) {
    corner_ = corner;
    over_ = over;
    host_.open(form);
}

void HostedPopups::openBelow(const figures::Response& response, const QWidget& button) {
    placeBelow(button);
    host_.open(response.form);
}

void HostedPopups::placeBelow(const QWidget& button) {
    corner_ = button.mapToGlobal(button.rect().bottomLeft());
    over_ = {corner_, QSize()};
}

void HostedPopups::refresh() {
    if (widget_ && shown_->current()) return shown_->refresh(over_);
    closeWidget();
    if (!host_.form()) return;
    const figures::Form& form = host_.form()->form;
    const auto submitAndMove = [this](int direction) {
        host_.submitForm();
        if (!host_.form() && onTab) onTab(direction);
    };
    const bool isInPlace = form.style == figures::Form::Style::inPlace;
    QWidget* window = parent_->window();
    shown_ = isInPlace     ? makeInPlaceEditor(host_, look_, window, submitAndMove)
             : form.submit ? makeFormPopup(host_, look_, window)
                           : makeFormMenu(host_, look_, window);
    widget_ = &shown_->widget();
    const bool covers = isInPlace || form.style == figures::Form::Style::editor;
    shown_->openAt(covers ? over_ : QRect(corner_, QSize(1, 1)));
}

void HostedPopups::closeWidget() {
    QWidget* closing = std::exchange(widget_, nullptr);
    if (!closing) return;
    shown_->detach();
    if (!closing->isWindow() && closing->hasFocus()) parent_->setFocus();
    closing->hide();
    closing->deleteLater();
}

}  // namespace lockstep::window
