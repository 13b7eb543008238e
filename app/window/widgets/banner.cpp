// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/banner.h"

#include <QApplication>
#include <algorithm>
#include <utility>

#include "window/call_later.h"
#include "window/widgets/announce.h"
#include "window/widgets/message_label.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

BannerRow::BannerRow(QWidget* parent, const char* state)
    : QFrame(parent), label_(new MessageLabel(this)) {
    setRole(this, "banner");
    setState(this, state);
    auto* close = new QToolButton(this);
    setRole(close, "link");
    close->setText(u"✕"_s);
    close->setAccessibleName(tr("Dismiss"));
    close->setFocusPolicy(Qt::TabFocus);
    addToBox(rowIn(this, {20, 4, 8, 4}, 8), {{label_, 1}, close});
    connect(close, &QToolButton::clicked, this, [this] {
        hide();
        Q_EMIT closed();
    });
    hide();
}

void BannerRow::setText(const QString& text) {
    if (text == label_->text()) return;
    label_->setText(text);
    setVisible(!text.isEmpty());
    announce(*this, text);
}

void BannerRow::addControl(QWidget* control) {
    auto* row = static_cast<QBoxLayout*>(layout());
    row->insertWidget(row->count() - 1, control);
}

void BannerRow::paintEvent(QPaintEvent* event) {
    if (!std::exchange(isPainted_, true)) Q_EMIT firstPainted();
    QFrame::paintEvent(event);
}

Banner::Banner(QWidget* parent) : QFrame(parent), action_(makeButton({}, "link", this)) {
    setAccessibleName(tr("Messages"));
    columnIn(this);
    action_->setFocusPolicy(Qt::TabFocus);
    action_->hide();
    hide();
}

BannerRow& Banner::add(const QString& line, bool isError) {
    removeIf([&](const Message& message) {
        return message.row->text() == line || (message.isSeen && (isError || !message.isError));
    });
    auto* row = new BannerRow(this, isError ? "warning" : "lit");
    row->setText(line);
    layout()->addWidget(row);
    messages_.push_back({row, isError});
    connect(row, &BannerRow::closed, this, [this, line] { dismiss(line); });
    qApp->installEventFilter(this);
    show();
    return *row;
}

void Banner::complain(const QString& line) {
    if (!line.isEmpty()) add(line, true);
}

void Banner::inform(const QString& line, const QString& action) {
    if (line.isEmpty()) return;
    if (!action.isEmpty())
        removeIf([this](const Message& message) { return message.row == action_->parentWidget(); });
    BannerRow* row = &add(line, false);
    if (!action.isEmpty()) {
        action_->setText(action);
        row->addControl(action_);
        action_->show();
    }
    // The rows below move when it goes, which must not happen in the middle of a click or a drag.
    const int readingMilliseconds = 6000 + 30 * static_cast<int>(line.size());
    auto* timer = new QTimer(row);
    setUpDelay(*timer, readingMilliseconds, row, [this, row, timer] {
        if (row->underMouse() || QApplication::mouseButtons()) return timer->start();
        removeIf([row](const Message& message) { return message.row == row; });
    });
    connect(row, &BannerRow::firstPainted, timer, qOverload<>(&QTimer::start));
}

void Banner::removeIf(const std::function<bool(const Message&)>& isGone) {
    std::erase_if(messages_, [&](const Message& message) {
        if (!isGone(message)) return false;
        if (action_->parentWidget() == message.row) {
            action_->setParent(this);
            action_->hide();
        }
        message.row->hide();
        message.row->deleteLater();
        return true;
    });
    if (!messages_.empty()) return;
    qApp->removeEventFilter(this);
    hide();
}

void Banner::dismissIfSeen() {
    removeIf([](const Message& message) { return message.isSeen; });
}

void Banner::dismiss(const QString& line) {
    removeIf([&](const Message& message) { return message.row->text() == line; });
}

void Banner::clear() {
    removeIf([](const Message&) { return true; });
}

QString Banner::text() const {
    return messages_.empty() ? QString() : messages_.back().row->text();
}

bool Banner::eventFilter(QObject*, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::ShortcutOverride || type == QEvent::KeyPress ||
        type == QEvent::MouseButtonPress || type == QEvent::TouchBegin || type == QEvent::Drop) {
        for (Message& message : messages_)
            message.isSeen = message.row->isPainted();
    }
    return false;
}

}  // namespace lockstep::window
