// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/review/practice_bar.h"

#include <QPainter>
#include <algorithm>

#include "window/widgets/roles.h"

namespace lockstep::window {

using practice::RuleStatus;

// One segment for each rule. A missed rule is hollow, so that color is not the only cue.
class RuleSegments final : public QWidget {
public:
    RuleSegments(const Look& look, QWidget* parent) : QWidget(parent), look_(look) {}

    std::vector<RuleStatus> statuses;

protected:
    void paintEvent(QPaintEvent*) override {
        using drawing::Ink;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const double pitch =
            std::min<double>(look_.pixels(26), width() / static_cast<double>(statuses.size() + 1));
        const double radius = look_.pixels(3);
        QRectF box(1, height() / 2.0 - radius, pitch * 0.7, 2 * radius);
        for (const RuleStatus status : statuses) {
            const bool isMissed = status == RuleStatus::missed;
            const Ink ink = status == RuleStatus::correct ? Ink::yes : Ink::line;
            painter.setPen(QPen(look_.color(isMissed ? Ink::no : ink), 1.5));
            painter.setBrush(look_.color(isMissed ? Ink::panel : ink));
            painter.drawRoundedRect(box, radius, radius);
            box.translate(pitch, 0);
        }
    }

private:
    const Look& look_;
};

PracticeBar::PracticeBar(const Look& look, QWidget* parent)
    : QFrame(parent),
      unopened_(new QCheckBox(tr("Include lessons I haven’t opened"), this)),
      roles_(makeButton(tr("You are the node…"), nullptr, this,
                        QString::fromUtf8(session::rolesIntroduction))),
      progress_(makeButton({}, nullptr, this, tr("See your progress for each rule"))),
      segments_(new RuleSegments(look, this)),
      score_(makeLabel({}, "muted", this)),
      poll_(makeButton(tr("Present as a poll"), nullptr, this,
                       tr("Show rounds on the projector, and let the class vote"))) {
    setRole(this, "bar");
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    score_->setWordWrap(false);
    score_->setMinimumWidth(1);
    addToBox(rowIn(this, {12, 6, 12, 6}, 12),
             {unopened_, progress_, {segments_, 1}, score_, roles_, poll_});
    connect(unopened_, &QCheckBox::clicked, this, &PracticeBar::unopenedToggled);
    connect(roles_, &QPushButton::clicked, this, &PracticeBar::rolesRequested);
    connect(poll_, &QPushButton::clicked, this, &PracticeBar::pollRequested);
    connect(progress_, &QPushButton::clicked, this, &PracticeBar::rulesRequested);
}

void PracticeBar::setRoleShown(bool isShown) {
    for (QWidget* part : std::initializer_list<QWidget*>{progress_, score_, poll_})
        part->setVisible(isShown);
    segments_->update();
}

void PracticeBar::showPractice(const session::PracticeView& view, bool hasRoles) {
    segments_->statuses.clear();
    setRoleShown(false);
    unopened_->setChecked(view.includesUnopened);
    unopened_->setVisible(view.hasUnopened);
    roles_->setVisible(hasRoles);
    setVisible(view.hasUnopened || hasRoles);
}

void PracticeBar::showRole(const session::RoleView& view) {
    segments_->statuses = view.statuses;
    progress_->setText(QString::fromStdString(view.progress));
    score_->setText(QString::fromStdString(view.score));
    setRoleShown(true);
    unopened_->hide();
    roles_->hide();
    show();
}

}  // namespace lockstep::window
