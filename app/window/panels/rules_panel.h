// SPDX-License-Identifier: GPL-3.0-or-later
// The protocol's rules as pseudocode, with the lines that the current step executed highlighted.
#pragma once

#include <QAbstractButton>
#include <QHash>
#include <QLabel>
#include <QScrollArea>
#include <vector>

#include "session/sandbox/sandbox_rules.h"
#include "window/panels/session_panel.h"

namespace lockstep::window {

// One rule. Clicking it shows its C++. Lines never wrap: a narrow panel uses a smaller font.
class RuleBlock final : public QAbstractButton {
    Q_OBJECT

public:
    RuleBlock(const Look& look, lesson::Sandbox::Rule rule, QWidget* parent);

    void setActiveLines(std::vector<session::ActiveLine> lines);
    // Strikes out the lines that the flaws of this run break. Null restores every line.
    void showFlawsOf(const Timeline* timeline);
    bool isActive() const { return !active_.empty(); }
    // True if every line of pseudocode is fully visible at the current width.
    bool fitsWidth() const;

    int heightForWidth(int width) const override;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QRect titleRect(int width) const;
    QFont codeFont() const;
    void paintLine(QPainter& painter, std::size_t index, const QRect& row) const;
    bool paintNote(QPainter& painter, const QString& note, const QRect& room) const;

    const Look& look_;
    lesson::Sandbox::Rule rule_;
    std::vector<session::ActiveLine> active_;
    std::vector<bool> struckOut_;           // by line
    mutable QHash<int, int> titleHeights_;  // by width, because measuring text is slow
};

class RulesPanel final : public SessionPanel {
    Q_OBJECT

public:
    RulesPanel(Session& session, const Look& look, QWidget* parent = nullptr);

    const std::vector<RuleBlock*>& blocks() const { return blocks_; }
    // Who executed the highlighted line, and with what values.
    QString summary() const { return summary_->text(); }

Q_SIGNALS:
    void codeRequested(const QString& link);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyLook();
    void resetSummarySize();
    void placeSummary();
    void rebuild();
    void refresh() override;
    void scrollToActiveRule();

    QWidget* list_;
    QScrollArea* area_;
    QLabel* summary_;
    std::vector<RuleBlock*> blocks_;
    RuleBlock* active_ = nullptr;
    const TopicInfo* builtFor_ = nullptr;
};

}  // namespace lockstep::window
