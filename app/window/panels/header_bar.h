// SPDX-License-Identifier: GPL-3.0-or-later
// The window's header: where the user is, the mode, and Present, Export and Inspect.
#pragma once

#include <QLabel>
#include <QMenuBar>
#include <QPushButton>
#include <QToolButton>
#include <QWidget>
#include <functional>
#include <utility>

#include "window/look.h"
#include "window/panels/invariant_lights.h"
#include "window/panels/scenario_chooser.h"
#include "window/session.h"

namespace lockstep::window {

class HeaderBar final : public QWidget {
    Q_OBJECT

public:
    // In a very short window, a button in the header takes the place of the menu bar.
    HeaderBar(Session& session, const Look& look, QMenuBar& menuBar, QWidget* parent);

    // On the start page there is no run to show.
    void setRunShown(bool shown);
    // In a lesson: where one is, and what is broken.
    void setPlain(bool plain);
    // The lesson editor has its own Present and Export buttons.
    void setEditing(bool editing);
    // The mode switch is part of Inspect.
    void setInspecting(bool isInspecting);
    // The open lesson's subtitle, which follows its title if there is room.
    void setSubtitle(const QString& subtitle);
    // Shows this widget in the middle of the header while the sandbox is open.
    void setStatus(QWidget* status);
    // Tells the mode switch whether the run on screen has a Set up mode.
    void setSetUpCheck(std::function<bool()> canSetUp) { canSetUp_ = std::move(canSetUp); }
    // In the Compare mode, these replace the scenario chooser and the invariants.
    void setCompareWidgets(QWidget* chooser, QWidget* invariants);
    void setComparing(bool isComparing);
    void openMenuBar();
    QMenuBar& menuBar() { return menuBar_; }
    ScenarioChooser& chooser() { return *chooser_; }
    // The breadcrumb of a page that shows no run.
    void setTrail(const QStringList& trail, bool linksToParent = false);
    // While a figure's run is being edited, the figure button leads back to it.
    void setFigureWaiting(bool isWaiting);
    InvariantLights* lights() { return lights_; }
    QToolButton* menuButton() { return menu_; }
    QPushButton* presentButton() { return present_; }
    QPushButton* exportButton() { return export_; }
    QPushButton* inspectButton() { return inspect_; }
    QPushButton* homeButton() { return home_; }

Q_SIGNALS:
    void commandRequested(const QString& id);
    void parentRequested();  // by the link in the breadcrumb

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void applyLook();
    void fit();
    void centerModeSwitch();
    QWidget* buildModeSwitch();
    void requestOnClick(QPushButton* button, const QString& id);
    void showCrumbs(QStringList parentsHtml, const QString& page, bool linksToParent);

    Session& session_;
    const Look& look_;
    QMenuBar& menuBar_;
    std::function<bool()> canSetUp_;
    QString place_;  // empty for a scenario or the user's own run
    std::string runName_;
    bool plain_ = false;
    bool trailLinksToParent_ = false;
    bool editing_ = false;
    bool isInspecting_ = false;
    bool runShown_ = true;
    bool isFigureWaiting_ = false;
    bool isComparing_ = false;
    QWidget* compareChooser_ = nullptr;
    QWidget* compareInvariants_ = nullptr;
    std::function<void()> showMode_;
    QStringList trail_;
    QPushButton* home_;
    QLabel* crumbs_;
    QLabel* subtitle_;
    ScenarioChooser* chooser_;
    QWidget* gap_;  // centers the mode switch
    QWidget* modeSwitch_;
    QWidget* status_;
    InvariantLights* lights_;
    QPushButton* present_;
    QPushButton* figure_;
    QPushButton* export_;
    QPushButton* inspect_;
    QToolButton* menu_;
};

}  // namespace lockstep::window
