// SPDX-License-Identifier: GPL-3.0-or-later
// A suggested question. A click anywhere on the card presses its button.
#pragma once

#include <QFrame>
#include <QPushButton>

#include "authoring/proposals.h"
#include "window/author/editor.h"

namespace lockstep::window::author {

class ProposalCard final : public QFrame {
public:
    ProposalCard(const Editor& editor, const authoring::Proposal& proposal, QPushButton* use,
                 QWidget* parent);

protected:
    // The second half of a double click on "Add question" must not choose a card.
    void mouseDoubleClickEvent(QMouseEvent*) override {}
    void mousePressEvent(QMouseEvent* event) override;
};

}  // namespace lockstep::window::author
