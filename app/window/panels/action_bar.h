// SPDX-License-Identifier: GPL-3.0-or-later
// What can be done, above the stage and below it: buttons, and a line to type.
#pragma once

#include <QCompleter>
#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QStringListModel>
#include <QWidget>
#include <vector>

#include "kernel/offers.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class ActionMenus;

// A line to type what is to happen: "crash S3", "run 200 ms", "go raft.leader_elected". It
// completes what is possible now, so that every action can be reached without the mouse.
class ActionLine final : public QFrame {
    Q_OBJECT

public:
    ActionLine(Session& session, const Look& look, QWidget* parent);

    void open();
    QLineEdit* field() { return field_; }
    QString answer() const { return answer_->text(); }

protected:
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void refresh();
    void perform();
    QStringList possibleLines() const;

    Session& session_;
    const Look& look_;
    QLineEdit* field_;
    QLabel* answer_;
    QStringListModel* lines_;
};

// Buttons for what happens to no server in particular: a call, a request, a lookup; and, where
// there is a network, for a crash and a cut. Topics without any have no bar.
class ActionBar final : public QWidget {
    Q_OBJECT

public:
    ActionBar(Session& session, const Look& look, ActionMenus& menus, QWidget* parent = nullptr);

    // The button with this label; null if there is none.
    QPushButton* button(const QString& label) const;
    QSize minimumSizeHint() const override;

protected:
    bool event(QEvent* event) override;

private:
    void fit();
    void readOffers();
    QPushButton* addButton(const QString& label, const QString& accessibleName);
    void addNetworkButtons();
    void rebuild();
    void refresh();
    void applyLook();

    Session& session_;
    const Look& look_;
    ActionMenus& menus_;
    std::vector<Offer> offers_;
    std::vector<QPushButton*> buttons_;  // one for each, then crash and cut
    QPushButton* cut_ = nullptr;
    QPushButton* more_;
    const TopicInfo* builtFor_ = nullptr;
};

}  // namespace lockstep::window
