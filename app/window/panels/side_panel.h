// SPDX-License-Identifier: GPL-3.0-or-later
// Inspect's side panel: the tabs and the settings.
#pragma once

#include <QLabel>
#include <QTabWidget>
#include <QWidget>

#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class CodePanel;
class LogPanel;
class RulesPanel;
class SettingsPanel;
class StatePanel;

class SidePanel final : public QWidget {
    Q_OBJECT

public:
    // In display order. Settings is a tab only in a short window, and is otherwise below the tabs.
    // The C++ tab appears only while it is open.
    enum class Tab { rules, code, state, log, charts, settings };

    SidePanel(Session& session, const Look& look, QWidget* parent = nullptr);

    // The tab that the user chose. While it is not available, the next best one is shown.
    Tab chosenTab() const { return chosen_; }
    void chooseTab(Tab tab);
    Tab currentTab() const { return static_cast<Tab>(tabs_->currentIndex()); }
    void showSettings();
    // An imported run has no rules, code or settings.
    void setImported(bool imported);
    // Puts the charts into their tab. Null hides the tab.
    void setCharts(QWidget* charts);

    QTabWidget* tabs() { return tabs_; }
    RulesPanel& rules() { return *rules_; }
    CodePanel& code() { return *code_; }
    StatePanel& state() { return *state_; }
    LogPanel& log() { return *log_; }
    SettingsPanel& settings() { return *settings_; }

Q_SIGNALS:
    void tabChanged();

private:
    void applyLook();
    void updateTabs();
    QWidget* buildCodePage();
    bool isAvailable(Tab tab) const;

    Session& session_;
    const Look& look_;
    QTabWidget* tabs_ = nullptr;
    RulesPanel* rules_ = nullptr;
    CodePanel* code_ = nullptr;
    StatePanel* state_ = nullptr;
    LogPanel* log_ = nullptr;
    QWidget* chartsPage_ = nullptr;
    QWidget* settingsPage_ = nullptr;
    QWidget* settingsBox_ = nullptr;
    SettingsPanel* settings_ = nullptr;
    Tab chosen_ = Tab::rules;
    bool hasCharts_ = false;
    bool isImported_ = false;
};

}  // namespace lockstep::window
