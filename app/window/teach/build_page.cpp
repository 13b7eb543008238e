// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/teach/build_page.h"

#include <QRegularExpression>

#include "window/teach/problem_list.h"
#include "window/widgets/announce.h"
#include "window/widgets/message_label.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

PlayerBuildPage::PlayerBuildPage(const Look& look, QWidget* parent)
    : QWidget(parent),
      reason_(plainLabel({}, "body", nullptr, this)),
      plan_(plainLabel({}, "muted", nullptr, this)),
      status_(new MessageLabel(this)),
      progress_(new QProgressBar(this)),
      log_(new QPlainTextEdit(this)),
      back_(makeButton({}, nullptr, this)),
      skip_(makeButton(tr("Use the old player"), nullptr, this)),
      build_(makeButton({}, "primary", this)) {
    status_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Build progress"));
    log_->setReadOnly(true);
    log_->setAccessibleName(tr("Build output"));
    log_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    log_->setMinimumHeight(look.pixels(60));
    log_->setMaximumBlockCount(2000);
    auto* buttons = rowIn(nullptr, {}, 8);
    addToBox(buttons, {flexibleSpace, back_, skip_, build_});
    addToBox(columnIn(this, {}, 14), {makeLabel(tr("Build the browser player"), "title", this),
                                      reason_,
                                      plan_,
                                      status_,
                                      progress_,
                                      {log_, 100},
                                      flexibleSpace,
                                      buttons});
    connect(back_, &QPushButton::clicked, this, &PlayerBuildPage::cancel);
    connect(skip_, &QPushButton::clicked, this, &PlayerBuildPage::ready);
    // Nothing is downloaded before the teacher has seen the plan.
    connect(build_, &QPushButton::clicked, this,
            [this] { start(plan_->text().isEmpty() ? Phase::planning : Phase::building); });
    process_.setProcessChannelMode(QProcess::MergedChannels);
    connect(&process_, &QProcess::readyRead, this, [this] {
        while (process_.canReadLine())
            readLine(QString::fromUtf8(process_.readLine().chopped(1)));
    });
    connect(&process_, &QProcess::finished, this, [this](int code, QProcess::ExitStatus status) {
        finish(status == QProcess::NormalExit && code == 0);
    });
    connect(&process_, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart) return;
        lastMessage_ =
            tr("%1 cannot be started. Check that it is executable.").arg(process_.program());
        finish(false);
    });
}

PlayerBuildPage::~PlayerBuildPage() {
    process_.disconnect(this);
    process_.closeWriteChannel();
    process_.waitForFinished(2000);
}

void PlayerBuildPage::offer(const teach::Player& player) {
    player_ = player;
    reason_->setText(messageSentence(player.problem()) + u' ' +
                     tr("It is the part of Lockstep that runs your lessons in a browser. Lockstep "
                        "can build it now, and then publish."));
    plan_->clear();
    start(Phase::planning);
}

void PlayerBuildPage::start(Phase phase) {
    setPhase(phase);
    build_->setText(tr("Build and publish"));
    lastMessage_.clear();
    log_->clear();
    log_->hide();
    showStatus(phase == Phase::planning ? tr("Checking what the build needs…") : tr("Starting…"));
    process_.start(QString::fromStdString(player_.buildScript.string()),
                   {phase == Phase::planning ? u"--plan"_s : u"--progress"_s});
}

void PlayerBuildPage::setPhase(Phase phase) {
    phase_ = phase;
    const bool isIdle = phase == Phase::idle;
    progress_->setRange(0, 0);
    progress_->setVisible(!isIdle);
    back_->setText(isIdle ? tr("Back") : tr("Cancel"));
    skip_->setVisible(isIdle && player_.state == teach::Player::State::outdated);
    build_->setEnabled(isIdle);
    (isIdle ? build_ : back_)->setFocus();
}

void PlayerBuildPage::cancel() {
    if (phase_ == Phase::idle) Q_EMIT declined();
    if (phase_ != Phase::building) return;
    setPhase(Phase::stopping);
    showStatus(tr("Stopping…"));
    process_.closeWriteChannel();
}

void PlayerBuildPage::readLine(const QString& line) {
    static const QRegularExpression steps(uR"(^\[(\d+)/(\d+)\]$)"_s);
    const QString prefix = u"lockstep: "_s;
    if (phase_ == Phase::stopping) return;
    lastMessage_.clear();
    if (const QRegularExpressionMatch match = steps.match(line); match.hasMatch()) {
        const int done = match.captured(1).toInt();
        const int total = match.captured(2).toInt();
        progress_->setRange(0, done < total ? total : 0);
        progress_->setValue(done);
        status_->setText(done < total ? tr("Compiling: %1 of %2 steps done").arg(done).arg(total)
                                      : tr("Finishing…"));
    } else if (line.startsWith(prefix)) {
        lastMessage_ = messageSentence(line.mid(prefix.size()).toStdString());
        progress_->setRange(0, 0);
        showStatus(lastMessage_.chopped(lastMessage_.endsWith(u'.') ? 1 : 0) + u'…');
    } else {
        log_->appendPlainText(line);
    }
}

void PlayerBuildPage::finish(bool hasSucceeded) {
    const Phase ended = phase_;
    setPhase(Phase::idle);
    if (ended == Phase::stopping) {
        showStatus(
            tr("Canceled. Nothing was published. The next build reuses what has been compiled."));
    } else if (!hasSucceeded) {
        showStatus(lastMessage_.isEmpty() ? tr("The build stopped unexpectedly.") : lastMessage_,
                   true);
        log_->setVisible(!log_->document()->isEmpty());
        build_->setText(tr("Try again"));
    } else if (ended == Phase::planning) {
        plan_->setText(log_->toPlainText());
        showStatus({});
        announce(*plan_, reason_->text() + u' ' + plan_->text());
    } else {
        Q_EMIT ready();
    }
}

void PlayerBuildPage::showStatus(const QString& status, bool isError) {
    status_->setText(status);
    setState(status_, isError ? "no" : "");
    if (!status.isEmpty()) announce(*status_, status);
}

}  // namespace lockstep::window
