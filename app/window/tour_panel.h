// SPDX-License-Identifier: GPL-3.0-or-later
// Shows session::TourController on the start page: a caption, the diagram and its buttons.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <optional>

#include "figures/catalog.h"
#include "session/start/tour_controller.h"
#include "stage/input_handler.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class StageView;

class TourPanel final : public QFrame, private stage::InputHandler {
    Q_OBJECT

public:
    TourPanel(const Catalog& catalog, const figures::FigureCatalog& figures, const Look& look,
              QWidget* parent);
    ~TourPanel() override;

    const Session& session() const { return session_; }
    QPushButton* proceedButton() { return proceed_; }
    QPushButton* pauseButton() { return pause_; }

Q_SIGNALS:
    void lessonRequested(const QString& id);
    void sandboxRequested(const lockstep::TopicInterface* topic);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void applyLook();
    void showCaption();

    // Only the servers take input, so a passing message cannot intercept a click.
    std::optional<stage::Target> targetAt(drawing::Point at, double slop) const override;
    std::optional<Marks> focusableMarks() const override;
    bool press(drawing::Point, double) override { return false; }
    void dragTo(drawing::Point) override {}
    bool release(drawing::Point) override { return false; }
    void cancelDrag() override {}
    bool takesKey(const drawing::Mark&, const QKeyEvent&) const override { return false; }
    void pressKey(const QString&, const QKeyEvent&) override {}

    const Look& look_;
    Session session_;
    session::TourController tour_{session_.simulation()};
    std::optional<bool> plays_;  // the user's choice, which overrides reduced motion
    QLabel* headline_;
    QLabel* detail_;
    StageView* diagram_;
    QPushButton* proceed_;
    QPushButton* lesson_;
    QPushButton* sandbox_;
    QPushButton* pause_;
};

}  // namespace lockstep::window
