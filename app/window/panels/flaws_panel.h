// SPDX-License-Identifier: GPL-3.0-or-later
// Rules that are broken on purpose, and the promises that break with them.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <vector>

#include "window/panels/session_panel.h"

namespace lockstep::window {

class ToggleSwitch;

// Says which promise the run breaks, where and how, and offers to go there and to mend the rule.
// Nothing is seen of it while all promises hold.
class FailureBar final : public QFrame {
    Q_OBJECT

public:
    FailureBar(Session& session, const Look& look, QWidget* parent = nullptr);

    QString text() const { return text_->text(); }
    QPushButton* mendButton() { return mend_; }

private:
    void refresh();
    void applyLook();

    Session& session_;
    const Look& look_;
    QLabel* text_;
    QPushButton* go_;
    QPushButton* watch_;
    QPushButton* mend_;
    // Of the failure that is shown.
    struct Place {
        const Timeline* run = nullptr;
        int branch = 0;
        Step step = 0;
        bool operator==(const Place&) const = default;
    };
    Place place_;
    Step step_ = 0;
};

// "Break a rule": the topic's flaws as switches. Flipping one is a step like any other.
class FlawsPanel final : public SessionPanel {
    Q_OBJECT

public:
    FlawsPanel(Session& session, const Look& look, QWidget* parent = nullptr);

    // The switch of a flaw by its place in the topic's table.
    ToggleSwitch* toggle(std::size_t flaw) { return toggles_[flaw]; }
    QPushButton* findButton() { return find_; }

Q_SIGNALS:
    // To be searched for a failure; at once, if a rule is broken already.
    void searchAsked(bool atOnce);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void rebuild();
    void refresh() override;
    void showBroken();

    QPushButton* find_;
    QWidget* list_;
    QScrollArea* area_;
    std::vector<ToggleSwitch*> toggles_;
    ToggleSwitch* broken_ = nullptr;  // to be kept in sight
    const TopicInfo* builtFor_ = nullptr;
};

}  // namespace lockstep::window
