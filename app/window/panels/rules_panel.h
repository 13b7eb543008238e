// SPDX-License-Identifier: GPL-3.0-or-later
// The Rules tab: the rule that just ran, or a list of all rules.
#pragma once

#include <QPushButton>
#include <QScrollArea>
#include <vector>

#include "window/panels/rule_views.h"
#include "window/panels/session_panel.h"

namespace lockstep::window {

class RulesPanel final : public SessionPanel {
    Q_OBJECT

public:
    RulesPanel(Session& session, const Look& look, QWidget* parent = nullptr);

    const RuleCard& card() const { return *card_; }
    // Empty until the list is first shown.
    const std::vector<RuleBlock*>& blocks() const { return blocks_; }
    void setShowsAll(bool showsAll);
    QPushButton* allButton() { return all_; }
    QPushButton* codeButton() { return code_; }

Q_SIGNALS:
    void codeRequested(const QString& link);

private:
    void refresh() override;
    void addBlock();
    void scrollToActiveRule();

    RuleCard* card_;
    QWidget* list_;
    QScrollArea* area_;
    QPushButton* code_;
    QPushButton* all_;
    std::vector<RuleBlock*> blocks_;
};

}  // namespace lockstep::window
