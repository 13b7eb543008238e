// SPDX-License-Identifier: GPL-3.0-or-later
// An open question: choices, an ordering, a number or something to click in the diagram.
#pragma once

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <vector>

#include "lesson/grader.h"
#include "window/lesson/choice.h"
#include "window/lesson/task_card.h"
#include "window/lesson/text.h"

namespace lockstep::window {

class LessonAskCard final : public TaskCard {
    Q_OBJECT

public:
    // The question must outlive the card.
    LessonAskCard(const lesson::Ask& ask, const Timeline& run, bool canReplay, const Look& look,
                  const FollowLink& follow, QWidget* parent = nullptr);

    lesson::Answer answer() const;
    bool hasAnswer() const;
    // Returns true if the mark is one of the question's targets, and selects it.
    bool takeClick(const QString& markId);
    // The answer has been given, and its outcome is playing.
    void lock();
    void focusInput();
    void setDensity(Density density) override;
    bool needsText() const override { return true; }

Q_SIGNALS:
    void edited();
    void submitted();
    // "I'm not sure, show me"
    void skipped();
    void replayAsked();

private:
    void addChoices();
    void addTargets(const Setup& setup);
    void addNumberField();
    void addLinks(bool canReplay, const FollowLink& follow);
    void reorder(std::size_t choice, bool isPicked);

    const lesson::Ask& ask_;
    const Look& look_;
    std::vector<lesson::Target> targets_;
    QVBoxLayout* column_;
    std::vector<LessonChoice*> choices_;  // in the order of the file
    std::vector<std::size_t> order_;      // the choices picked so far, for an ordering
    std::vector<QPushButton*> targetButtons_;
    QLineEdit* number_ = nullptr;
    QWidget* links_ = nullptr;
};

// The question's text, as a heading.
QLabel* questionLabel(const std::vector<lesson::Node>& text, const Look& look,
                      const FollowLink& follow, QWidget* parent);
// A text link that lines up with the paragraphs around it.
QPushButton* addLink(QLayout& layout, const QString& text);

}  // namespace lockstep::window
