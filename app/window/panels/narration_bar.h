// SPDX-License-Identifier: GPL-3.0-or-later
// What the step did in one sentence, and why in the next, but not while a question is open. Long
// ones wrap; the bar grows with them and then keeps its height, so that nothing jumps while
// stepping.
#pragma once

#include <QPushButton>
#include <QWidget>

#include "session/playback/narration.h"
#include "window/look.h"
#include "window/session.h"

namespace lockstep::window {

class NarrationBar final : public QWidget {
    Q_OBJECT

public:
    // `enlargement` of the words: 1 in the window, more on the wall.
    NarrationBar(Session& session, const Look& look, double enlargement = 1,
                 QWidget* parent = nullptr);

    // As the caption of a lesson's picture: it keeps its height and cites nothing.
    void setPlain(bool plain);

    // Reads the step aloud to whoever hears the window; while it plays, only what matters most. For
    // the page that the bar is on, which may have put it away.
    void readAloud();

    QString what() const { return QString::fromStdString(narration_.what); }
    QString why() const { return QString::fromStdString(narration_.why); }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Lines {
        QRect what;
        QRect why;
        // A long explanation starts beside the first sentence, with this many characters.
        QRect whyStart;
        qsizetype startLength = 0;
    };
    Lines linesFor(int width) const;
    bool isCompact() const { return !plain_ && enlargement_ == 1; }
    void startWhyOnFirstLine(Lines& lines) const;
    int heightOf(const Lines& lines) const;
    bool isFixed() const;
    QString cutTo(const QRect& room, const QFont& font, const QString& words) const;
    QFont largeFont() const;
    QFont smallFont() const;
    int leastHeight() const;
    void refresh();
    void applyLook();
    void grow();

    Session& session_;
    const Look& look_;
    double enlargement_;
    QPushButton* why_;
    std::string announced_;  // the last headline
    bool plain_ = false;
    session::Narration narration_;
    drawing::Ink ink_ = drawing::Ink::accent;
    int shownWidth_ = 0;
    Lines lines_;  // where the words go in this width
};

}  // namespace lockstep::window
