// SPDX-License-Identifier: GPL-3.0-or-later
// The window's head: where one is, whether the claims hold, and the ways out to wall and slide.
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

// While no claim is broken: "All claims hold", or how many, if some are not made here.
QString wordsOfClaims(const Timeline& timeline);

// A light for each invariant: green while its claim holds, red with the explanation and the step
// once it is broken; a click goes there. Where the claim is not made it is grey and says why.
// Without room for all words, the lights stand alone.
class InvariantLight final : public QAbstractButton {
    Q_OBJECT

public:
    InvariantLight(const Look& look, const InvariantSpec& claim, QWidget* parent);

    // Null what is not so: `whyNotMade` are the words after "because".
    void setVerdict(const Break* found, const char* whyNotMade);
    bool isBroken() const { return state_ == State::broken; }
    bool isMade() const { return state_ != State::notMade; }
    Step brokenAt() const { return step_; }
    void setWordy(bool wordy);
    int wordyWidth() const;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    enum class State { holds, broken, notMade };

    void say(State state, const QString& words, const QString& reason, const QString& tip);
    drawing::Ink ink() const;
    void paintSign(QPainter& painter, QPointF center, double size) const;

    const Look& look_;
    const InvariantSpec& claim_;
    State state_ = State::holds;
    bool wordy_ = true;
    Step step_ = 0;
};

class InvariantLights final : public QWidget {
    Q_OBJECT

public:
    InvariantLights(Session& session, const Look& look, QWidget* parent = nullptr);

    const std::vector<InvariantLight*>& lights() const { return lights_; }
    void setShown(bool shown);
    // In a lesson a light is there once its promise is broken.
    void setOnlyBroken(bool only);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void rebuild();
    void refresh();
    void layOut();
    bool isSeen(const InvariantLight& light) const {
        if (session_.lesson().view().hidesInvariants) return false;
        return shown_ && (!onlyBroken_ || light.isBroken());
    }

    Session& session_;
    const Look& look_;
    bool shown_ = true;
    bool onlyBroken_ = false;
    std::vector<InvariantLight*> lights_;
    QString summary_;
    int summaryLeft_ = 0;
};

class HeaderBar final : public QWidget {
    Q_OBJECT

public:
    HeaderBar(Session& session, const Look& look, QWidget* parent = nullptr);

    // On the start page there is no run to show.
    void setRunShown(bool shown);
    // In a lesson: where one is, and what is broken.
    void setPlain(bool plain);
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

    Session& session_;
    const Look& look_;
    bool plain_ = false;
    bool runShown_ = true;
    QPushButton* home_;
    QLabel* crumbs_;
    InvariantLights* lights_;
    QPushButton* present_;
    QPushButton* export_;
    QToolButton* menu_;
};

}  // namespace lockstep::window
