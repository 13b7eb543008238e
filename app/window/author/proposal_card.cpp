// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/author/proposal_card.h"

#include <QMouseEvent>

#include "window/widgets/roles.h"

namespace lockstep::window::author {

ProposalCard::ProposalCard(const authoring::Proposal& proposal, QPushButton* use, QWidget* parent)
    : QFrame(parent) {
    setRole(this, "card");
    setCursor(Qt::PointingHandCursor);
    const QString text = QString::fromStdString(proposal.text);
    const QString answer =
        tr("Answer: %1").arg(QString::fromStdString(proposal.correctChoice().text));
    use->setAccessibleName(tr("Use this question: %1").arg(text));
    use->setAccessibleDescription(answer);
    auto* bottom = rowIn(nullptr);
    addToBox(columnIn(this, {10, 8, 6, 4}, 2), {plainLabel(text, "body", nullptr, this), bottom});
    addToBox(bottom, {{plainLabel(answer, "small", nullptr, this), 1}, use});
}

// The click is queued because the button's action removes the card.
void ProposalCard::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton)
        QMetaObject::invokeMethod(findChild<QPushButton*>(), "click", Qt::QueuedConnection);
}

}  // namespace lockstep::window::author
