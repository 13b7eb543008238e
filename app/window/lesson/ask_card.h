// SPDX-License-Identifier: GPL-3.0-or-later
// An open question: choices, an ordering, a number, a node's decisions or a task in the diagram.
#pragma once

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <vector>

#include "session/lesson/page_controller.h"
#include "window/lesson/answer_view.h"
#include "window/lesson/choice.h"
#include "window/lesson/task_card.h"
#include "window/lesson/text.h"

namespace lockstep::window {

class LessonAskCard final : public TaskCard {
    Q_OBJECT

public:
    LessonAskCard(session::PageController& page, const Look& look, const FollowLink& follow,
                  QWidget* parent);

    const lesson::Answer& answer() const { return page_.task().answer(); }
    bool hasAnswer() const { return page_.task().hasAnswer(); }
    void refresh() override;
    // Returns false if there is nothing left to fill in.
    bool focusInput();
    void setDensity(Density density) override;
    bool needsText() const override { return true; }

Q_SIGNALS:
    // "I'm not sure, show me"
    void skipped();

private:
    void addChoices();
    void addNoneChoice();
    void addTargets(const Setup& setup);
    void addNumberField();
    void addDecisions(const exercises::Sheet& sheet);
    void showCheck();
    bool focusSheet(const exercises::Work& work);
    void addLinks(const FollowLink& follow);
    void lock();

    session::PageController& page_;
    const lesson::Ask& ask_;
    const Look& look_;
    FollowLink follow_;
    QVBoxLayout* column_;
    QLabel* instruction_ = nullptr;
    AnswerView* check_ = nullptr;
    std::vector<exercises::Verdict> verdicts_;         // that check_ shows
    std::string explanation_;                          // likewise
    std::vector<std::vector<LessonChoice*>> options_;  // of a node's decisions, by item
    std::vector<QLabel*> headings_;
    std::vector<LessonChoice*> choices_;  // in the order of the file
    std::vector<QPushButton*> targetButtons_;
    LessonChoice* none_ = nullptr;
    QLineEdit* number_ = nullptr;
    QWidget* links_ = nullptr;
    QPushButton* reveal_ = nullptr;
};

// The question's text, as a heading.
QLabel* questionLabel(const std::vector<lesson::Node>& text, const Look& look,
                      const FollowLink& follow, QWidget* parent);
// A text link that lines up with the paragraphs around it.
QPushButton* addLink(QLayout& layout, const QString& text);

}  // namespace lockstep::window
