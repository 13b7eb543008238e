// SPDX-License-Identifier: GPL-3.0-or-later
// The code you read is the code that runs: the rules that the last step went through, with the
// lines that spoke lit.
#pragma once

#include <QLabel>
#include <QSyntaxHighlighter>
#include <QTextEdit>
#include <QWidget>
#include <functional>
#include <vector>

#include "session/sandbox/lit_rule.h"
#include "window/panels/session_panel.h"

namespace lockstep::window {

// Source lines with their numbers, some of them lit. What is wider than the panel goes on below,
// further in. Text can be selected and copied.
struct CodeLine {
    int number = 0;  // in its file; 0: a separator with words of its own
    QString text;
    bool lit = false;
};

class CodeView final : public QTextEdit {
    Q_OBJECT

public:
    explicit CodeView(const Look& look, QWidget* parent = nullptr);

    void setLines(const std::vector<CodeLine>& lines);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;
    QMimeData* createMimeDataFromSelection() const override;

private:
    class Gutter;

    void applyLook();
    void lightUp();
    void write();
    void bringLitIntoView();
    QRectF placeOf(const QTextBlock& block) const;
    void paintGutter(QPainter& painter, const QRect& area);
    int gutterWidth() const;
    int columnsNow() const;
    void readyScrollBar();

    const Look& look_;
    std::vector<CodeLine> lines_;
    QStringList texts_;
    int columns_ = 0;  // for which the lines are laid out
    QWidget* gutter_ = nullptr;
    QSyntaxHighlighter* highlighter_ = nullptr;
};

class CodePanel final : public SessionPanel {
    Q_OBJECT

public:
    CodePanel(Session& session, const Look& look, QWidget* parent = nullptr);

    // A rule by its link, "raft/election#grant-vote", with the lines lit that it went through last;
    // stays until the next step. False if there is no such rule.
    bool showRule(const QString& link);
    // What is shown, for tests: the rules' names and the lit lines.
    QStringList ruleNames() const;
    QList<int> litLines() const;

private:
    std::vector<int> litLast(const session::Rule& rule) const;
    void refresh() override;
    void showRulesOfStep();
    void display();

    std::vector<session::LitRule> shown_;
    bool asked_ = false;  // by its link, not gone through by the step
    QLabel* file_ = nullptr;
    QLabel* section_ = nullptr;
    CodeView* view_ = nullptr;
};

}  // namespace lockstep::window
