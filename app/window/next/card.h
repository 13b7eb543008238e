// SPDX-License-Identifier: GPL-3.0-or-later
// The question what comes next, below the picture: its choices, and then what was right and why.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>
#include <vector>

#include "window/lesson/choice.h"
#include "window/look.h"
#include "window/next/asker.h"

namespace lockstep::window {

class NextCard final : public QFrame {
    Q_OBJECT

public:
    // `enlargement` of the words: 1 in the window, more on the wall. It hides while the asker is
    // off.
    NextCard(NextAsker& asker, Session& session, const Look& look, double enlargement = 1,
             QWidget* parent = nullptr);

    void setColumns(int count) { columns_ = count; }

    // What stands on it, for tests.
    const std::vector<LessonChoice*>& choices() const { return choices_; }
    QString words() const;

private:
    QString spoken() const;
    void refresh();
    void applyLook();
    void addHead();
    void addChoices();
    void addResult();
    void addButtons();

    NextAsker& asker_;
    Session& session_;
    const Look& windowLook_;
    Look look_;
    double enlargement_;
    int columns_ = 2;  // of choices
    QWidget* content_ = nullptr;
    QVBoxLayout* column_ = nullptr;
    std::vector<LessonChoice*> choices_;
    QPushButton* on_ = nullptr;
    int tallest_ = 0;  // so that the picture above keeps its place
};

}  // namespace lockstep::window
