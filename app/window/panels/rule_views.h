// SPDX-License-Identifier: GPL-3.0-or-later
// Two ways to draw a rule's pseudocode. Lines never wrap: a narrow panel uses a smaller font.
#pragma once

#include <QAbstractButton>
#include <QVariantAnimation>

#include "session/sandbox/current_rule.h"
#include "window/look.h"

namespace lockstep::window {

// The rule that just ran. It never scrolls: with little room, it tightens its lines, then leaves
// out the reason, and then the lines farthest from the highlight.
class RuleCard final : public QWidget {
public:
    RuleCard(const Look& look, QWidget* parent);

    const session::RuleView& rule() const { return rule_; }
    void setRule(session::RuleView rule);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Look& look_;
    session::RuleView rule_;
    QVariantAnimation fade_;
};

// One entry in the list of all rules. Clicking it shows its C++.
class RuleBlock final : public QAbstractButton {
public:
    RuleBlock(const Look& look, QWidget* parent);

    const session::RuleView& rule() const { return rule_; }
    void setRule(session::RuleView rule);
    bool isActive() const { return !rule_.heading.empty(); }
    // True if every line of pseudocode is fully visible at the current width.
    bool fitsWidth() const;

    int heightForWidth(int width) const override;
    QSize sizeHint() const override { return {width(), heightForWidth(width())}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QRect titleRect(int width) const;

    const Look& look_;
    session::RuleView rule_;
};

}  // namespace lockstep::window
