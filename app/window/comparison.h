// SPDX-License-Identifier: GPL-3.0-or-later
// The run on screen beside another one: asks how that shall differ (a flaw switched, a rule chosen
// otherwise, another script) and shows both.
#pragma once

#include <QObject>
#include <QPointer>
#include <array>
#include <memory>
#include <optional>

#include "script/beside.h"
#include "window/side_by_side.h"

namespace lockstep::window {

class Sheets;

// Two live runs in a window of their own. Whichever run has the earlier next step goes first. The
// window counts each run's messages and knows where the runs first differ.
class CompareWindow final : public SideBySide {
    Q_OBJECT

public:
    // The window has its own look, so that its theme can change independently.
    CompareWindow(const Catalog& catalog, const figures::FigureCatalog& figures,
                  std::unique_ptr<Look> look, const std::array<std::shared_ptr<Timeline>, 2>& runs,
                  const QString& rightTitle);

    QString count(std::size_t side) const { return counts_[side]->text(); }
    QPushButton* toDifference() { return toDifference_; }

    void restart() override { goTo(0); }
    bool isAtEnd() const override;
    // Performs the action in both runs, and reports it if either refuses.
    void act(const QString& line);

protected:
    void stepForward() override;
    bool stepBack() override;
    // Slow enough to look from one side to the other.
    int millisecondsPerStep() const override { return 700; }
    void keyPressEvent(QKeyEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void goTo(Step step);
    void goToDifference();
    void refreshHeader(std::size_t side);
    void findDifference();
    QString describeDifference() const;
    void applyLook();

    std::unique_ptr<Look> ownLook_;
    std::array<QLabel*, 2> counts_{};
    std::array<QLabel*, 2> invariants_{};
    std::optional<script::Difference> firstDifference_;
    QPushButton* toDifference_ = nullptr;
};

class Comparison final : public QObject {
    Q_OBJECT

public:
    // The choice is a sheet of the main window's.
    Comparison(Session& session, const figures::FigureCatalog& figures, const Look& look,
               Sheets& sheets)
        : session_(session), figures_(figures), look_(look), sheets_(sheets) {}
    ~Comparison() override { delete window_; }

    // Opens the choice, or closes it.
    void choose();
    CompareWindow* window() { return window_; }

private:
    QWidget* makeChoice();
    void compareWithScript();
    void compareWith(std::shared_ptr<Timeline> other, const QString& title);

    Session& session_;
    const figures::FigureCatalog& figures_;
    const Look& look_;
    Sheets& sheets_;
    QPointer<CompareWindow> window_;
};

}  // namespace lockstep::window
