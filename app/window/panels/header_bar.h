// SPDX-License-Identifier: GPL-3.0-or-later
// The window's header: where the user is, whether the invariants hold, and the main menu.
#pragma once

#include <QAbstractButton>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>
#include <QWidget>
#include <vector>

#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

// Names a violated invariant in a lesson. Clicking it goes to the violation.
class InvariantLight final : public QAbstractButton {
    Q_OBJECT

public:
    InvariantLight(const Look& look, const InvariantSpec& invariant, QWidget* parent);

    // Null while the invariant holds.
    void setViolation(const Break* violation);
    bool isBroken() const { return isBroken_; }
    Step brokenAt() const { return step_; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Look& look_;
    const InvariantSpec& invariant_;
    bool isBroken_ = false;
    Step step_ = 0;
};

// The sandbox shows one summary button, whose menu lists every invariant. A lesson shows only the
// invariants that are violated.
class InvariantLights final : public QWidget {
    Q_OBJECT

public:
    enum class Mode { hidden, violations, icon, summary };

    InvariantLights(Session& session, const Look& look, QWidget* parent = nullptr);

    const std::vector<InvariantLight*>& lights() const { return lights_; }
    QPushButton* summaryButton() { return summary_; }
    void setMode(Mode mode);

private:
    void rebuild();
    void refresh();
    void showLights();
    void applyLook();
    void fillMenu();
    void listProblems(QMenu& menu);

    Session& session_;
    const Look& look_;
    Mode mode_ = Mode::hidden;
    std::vector<InvariantLight*> lights_;
    QPushButton* summary_;
    bool showsViolation_ = false;
};

class HeaderBar final : public QWidget {
    Q_OBJECT

public:
    HeaderBar(Session& session, const Look& look, QWidget* parent = nullptr);

    // On the start page there is no run to show.
    void setRunShown(bool shown);
    // In a lesson: where one is, and what is broken.
    void setPlain(bool plain);
    // The lesson editor has its own Present and Export buttons.
    void setEditing(bool editing);
    // The open lesson's subtitle, which follows its title if there is room.
    void setSubtitle(const QString& subtitle);
    // Shows this widget in the middle of the header while the sandbox is open.
    void setStatus(QWidget* status);
    void setModeSwitch(QWidget* modeSwitch);
    // The breadcrumb of a page that shows no run.
    void setTrail(const QStringList& trail);
    // While a figure's run is being edited, the figure button leads back to it.
    void setFigureWaiting(bool isWaiting);
    QPushButton* figureButton() { return figure_; }
    InvariantLights* lights() { return lights_; }
    QToolButton* menuButton() { return menu_; }
    QPushButton* presentButton() { return present_; }
    QPushButton* exportButton() { return export_; }
    QPushButton* homeButton() { return home_; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void applyLook();
    void fit();
    void showCrumbs(const QStringList& parentsHtml, const QString& page);

    Session& session_;
    const Look& look_;
    bool plain_ = false;
    bool editing_ = false;
    bool runShown_ = true;
    bool isFigureWaiting_ = false;
    QStringList trail_;
    QPushButton* home_;
    QLabel* crumbs_;
    QLabel* subtitle_;
    QWidget* status_;
    QWidget* modeSwitch_ = nullptr;
    InvariantLights* lights_;
    QPushButton* present_;
    QPushButton* figure_;
    QPushButton* export_;
    QToolButton* menu_;
};

}  // namespace lockstep::window
