// SPDX-License-Identifier: GPL-3.0-or-later
// For whoever speaks, on the laptop: what the room sees, what comes next, the notes, the time, all
// stops to go to, and the hands that were raised.
#pragma once

#include <QLabel>
#include <QPixmap>
#include <QTextBrowser>
#include <QTimer>
#include <QWidget>
#include <optional>

#include "window/look.h"
#include "window/presenting/slide_list.h"
#include "window/session.h"

namespace lockstep::window {

class Banner;
class PresentationWindow;

// A picture as large as its place allows.
class PictureView final : public QWidget {
public:
    explicit PictureView(const QString& name, QWidget* parent = nullptr);

    void setPicture(const QPixmap& picture);
    QRect place() const;  // of the picture in the widget

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QPixmap picture_;
};

class PresenterWindow final : public QWidget {
    Q_OBJECT

public:
    PresenterWindow(PresentationWindow& audience, const Look& look);

    // What stands there, for tests.
    QString position() const { return place_->text(); }
    QString next() const { return next_->text(); }
    QString notes() const { return notes_->toPlainText(); }
    QString hands() const { return hands_->text(); }
    QString time() const { return since_->text(); }
    QListWidget* stops() { return stops_; }
    Banner& banner() { return *banner_; }

    // Beside the current slide, in global coordinates.
    QRect menuArea() const;
    // The mouse position in the preview, from 0 to 1, or nothing if it is outside.
    std::optional<QPointF> pointer() const;

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QLayout* buildNow();
    QLayout* buildNext();
    QLayout* buildTimes();
    void refresh();
    void refreshPosition();
    void refreshNext();
    void refreshNotes();
    void refreshHands();
    void refreshTimes();
    void refreshPresentation();
    void changeMinutes(int by);

    session::Lifetime lifetime_;
    PresentationWindow& audience_;
    const Look& look_;
    Banner* banner_;
    QLabel* place_;
    PictureView* now_;
    QTextBrowser* notes_;
    QLabel* hands_;
    QLabel* next_;
    PictureView* ahead_;
    SlideList* stops_;
    QLabel* clock_;
    QLabel* since_;
    QLabel* left_;
    QTimer seconds_;
    QTimer looks_;  // at the presentation, a few times a second
};

}  // namespace lockstep::window
