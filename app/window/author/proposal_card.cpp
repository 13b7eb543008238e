// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/author/proposal_card.h"

#include <QMouseEvent>

#include "window/author/sheet_fields.h"
#include "window/widgets/roles.h"

namespace lockstep::window::author {

ProposalCard::ProposalCard(const Editor& editor, const authoring::Proposal& proposal,
                           QPushButton* use, QWidget* parent)
    : QFrame(parent) {
    setRole(this, "card");
    setCursor(Qt::PointingHandCursor);
    const QString text = QString::fromStdString(proposal.text);
    const QString answer =
        !proposal.sheet
            ? tr("Answer: %1").arg(QString::fromStdString(proposal.correctChoice().text))
        : proposal.mayDependOnChance ? tr("Check that students can predict these values.")
        : proposal.sheet->isMarking  ? tr("Mark items")
                                     : tr("Fill in blanks");
    use->setAccessibleName(tr("Use this question: %1").arg(text));
    use->setAccessibleDescription(answer);
    auto* bottom = rowIn(nullptr);
    auto* column = columnIn(this, {10, 8, 6, 4}, 2);
    column->addWidget(plainLabel(text, "body", nullptr, this));
    if (proposal.sheet) column->addWidget(makeSheetPreview(editor, *proposal.sheet, this));
    column->addLayout(bottom);
    addToBox(bottom, {{plainLabel(answer, "small", nullptr, this), 1}, use});
}

// The click is queued because the button's action removes the card.
void ProposalCard::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton)
        QMetaObject::invokeMethod(findChild<QPushButton*>(), "click", Qt::QueuedConnection);
}

}  // namespace lockstep::window::author
