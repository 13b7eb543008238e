// SPDX-License-Identifier: GPL-3.0-or-later
// The left half of the row below the diagram: the topic's three actions, Break a rule and Settings.
#pragma once

#include <QMenu>
#include <QPushButton>
#include <QWidget>
#include <vector>

#include "session/sandbox/sandbox_actions.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class FormView;

class ActionBar final : public QWidget {
    Q_OBJECT

public:
    ActionBar(Session& session, const Look& look, FormView& forms, QWidget* parent = nullptr);

    // The button of a main action, by its verb; null if there is none.
    QPushButton* button(const std::string& verb) const;
    QPushButton* flawsButton() { return flaws_; }
    QPushButton* settingsButton() { return settings_; }
    QSize minimumSizeHint() const override;
    // Adds a button before the topic's own. The caller shows and hides it.
    void addLeadingButton(QPushButton* button);

    bool offersFlaws() const;
    void addFlaws(QMenu& menu);
    // Adds the actions that have no button on screen, or all of them.
    void addEntries(QMenu& menu, bool includesButtons);

Q_SIGNALS:
    void aboutToAct();  // a button without a menu was pressed
    // Asks for a search for a violation, which starts at once if a flaw is already on.
    void searchRequested(bool atOnce);
    void commandLineRequested();
    // For adding entries after the main settings, and then at the end.
    void settingsListed(QMenu& menu);
    void settingsMenuFilled(QMenu& menu);

protected:
    bool event(QEvent* event) override;

private:
    bool applies(std::size_t action) const;
    void fit();
    void pauseWhileOpen(QMenu& menu);
    void rebuild();
    void refresh();
    void trigger(std::size_t index);
    void addTargets(QMenu& menu, const std::vector<Offer>& offers, const QWidget& anchor);
    void fillFlaws(QMenu& menu);
    void fillSettings(QMenu& menu);

    Session& session_;
    const Look& look_;
    FormView& forms_;
    std::vector<session::SandboxAction> actions_;
    std::vector<QPushButton*> buttons_;  // for the main actions, which come first in actions_
    std::vector<bool> applicable_;       // for each button, as of the last refresh
    QPushButton* flaws_;
    QPushButton* settings_;
    QPushButton* leading_ = nullptr;
    const TopicInfo* builtFor_ = nullptr;
};

}  // namespace lockstep::window
