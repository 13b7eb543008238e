// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/save_warning.h"

#include <QAction>
#include <QPushButton>
#include <utility>

#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

constexpr int saveCheckMilliseconds = 1000;
constexpr int saveRetryMilliseconds = 3000;

}  // namespace

SaveWarning::SaveWarning(std::vector<Retry> stores, const std::vector<Fallback>& fallbacks,
                         QWidget* parent)
    : BannerRow(parent), stores_(std::move(stores)) {
    setObjectName(u"saveWarning"_s);
    setAccessibleName(tr("Unsaved work"));
    connect(this, &BannerRow::closed, this, [this] { isClosed_ = true; });
    for (const Fallback& fallback : fallbacks) {
        QPushButton* button = makeButton(fallback.command->text(), "link", this);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QPushButton::clicked, fallback.command, &QAction::trigger);
        addControl(button);
        if (!fallback.isOffered) continue;
        connect(this, &SaveWarning::saveFailed, button,
                [button, fallback] { button->setVisible(fallback.isOffered()); });
    }
    connect(&timer_, &QTimer::timeout, this, &SaveWarning::check);
    timer_.start(saveCheckMilliseconds);
}

bool SaveWarning::check() {
    const bool wasSaved = std::exchange(error_, {}).isEmpty();
    for (const Retry& store : stores_) {
        const QString error = store();
        if (error_.isEmpty()) error_ = error;
    }
    const bool isSaved = error_.isEmpty();
    timer_.start(isSaved ? saveCheckMilliseconds : saveRetryMilliseconds);
    if (isSaved) {
        isClosed_ = false;
        setText({});
        if (!wasSaved) announce(*window(), tr("Your work is saved."));
        return true;
    }
    if (isClosed_) return false;
    Q_EMIT saveFailed();
    // The error ends with its cause, such as "No space left on device".
    setText(tr("Your latest work is not saved (%1). Lockstep will keep trying. Before you "
               "quit, fix the problem or save your work on another drive.")
                .arg(error_.section(u": "_s, -1)));
    label().setToolTip(error_.toHtmlEscaped());
    return false;
}

bool SaveWarning::allowsClosing() {
    if (check() || isLossAccepted_) return true;
    if (question_ && question_->isVisible()) return false;
    question_ = new QMessageBox(QMessageBox::Warning, tr("Unsaved work"),
                                tr("Your latest work is not saved. If you quit now, it will be "
                                   "lost.\n\n%1")
                                    .arg(error_),
                                QMessageBox::NoButton, window());
    question_->setTextFormat(Qt::PlainText);
    question_->setAttribute(Qt::WA_DeleteOnClose);
    const QPushButton* quit = question_->addButton(tr("Quit anyway"), QMessageBox::DestructiveRole);
    question_->setDefaultButton(question_->addButton(tr("Cancel"), QMessageBox::RejectRole));
    const auto closeAnyway = [this] {
        isLossAccepted_ = true;
        window()->close();
        isLossAccepted_ = false;
    };
    connect(quit, &QPushButton::clicked, this, closeAnyway, Qt::QueuedConnection);
    question_->open();
    return false;
}

}  // namespace lockstep::window
