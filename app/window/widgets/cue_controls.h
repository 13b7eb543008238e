// SPDX-License-Identifier: GPL-3.0-or-later
// Back, progress, Next and Play, which move a run from cue to cue.
#pragma once

#include <QAbstractSlider>
#include <QPushButton>
#include <QWidget>
#include <functional>

#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

// One dot for each cue, or a bar if there are many. Its value is the number of cues reached.
class CueProgress final : public QAbstractSlider {
    Q_OBJECT

public:
    CueProgress(const Look& look, QWidget* parent);

    // Where a cue is, counted from 1.
    double placeOf(int cue) const;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override { mousePressEvent(event); }

private:
    bool hasDots() const;

    const Look& look_;
};

class CueControls final : public QWidget {
    Q_OBJECT

public:
    CueControls(Session& session, const Look& look, QWidget* parent);

    QPushButton* backButton() { return back_; }
    CueProgress* progress() { return progress_; }
    QPushButton* nextButton() { return next_; }
    QPushButton* playButton() { return play_; }
    // At the end of a scenario, Next does this instead of opening the following one.
    void setEnding(const QString& label, std::function<void()> action);
    // Chooses the controls' sizes for a row of this width, which they may share with others.
    void fitInto(int rowWidth);
    void pressNext();

protected:
    void showEvent(QShowEvent* event) override;

private:
    bool isAtEnding();
    void refresh();
    void labelNext(const QString& label);

    Session& session_;
    const Look& look_;
    QPushButton* back_;
    CueProgress* progress_;
    QPushButton* next_;
    QPushButton* play_;
    bool isRoomy_ = true;
    QString endingLabel_;
    std::function<void()> ending_;
};

// The height of the buttons in the row below the diagram.
int stageButtonHeight(const Look& look);

}  // namespace lockstep::window
