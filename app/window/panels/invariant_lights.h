// SPDX-License-Identifier: GPL-3.0-or-later
// The header's invariant status, which appears when an invariant is violated.
#pragma once

#include <QAbstractButton>
#include <QMenu>
#include <QPushButton>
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
    QString description_;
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
    void fillMenu(QMenu& menu);

private:
    void rebuild();
    void refresh();
    void showLights();
    void applyLook();
    void addRestoreEntry(QMenu& menu);
    void listProblems(QMenu& menu);

    Session& session_;
    const Look& look_;
    Mode mode_ = Mode::hidden;
    std::vector<InvariantLight*> lights_;
    QPushButton* summary_;
    bool showsViolation_ = false;
    session::Lifetime lifetime_;
};

}  // namespace lockstep::window
