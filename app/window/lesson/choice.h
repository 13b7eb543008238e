// SPDX-License-Identifier: GPL-3.0-or-later
// One choice of a question: a box with a mark and text that can be clicked anywhere.
#pragma once

#include <QAbstractButton>

#include "window/look.h"

namespace lockstep::window {

class LessonChoice final : public QAbstractButton {
    Q_OBJECT

public:
    enum class Mark { radio, check, number };
    enum class Verdict { none, right, wrong, missed, follows };

    LessonChoice(const Look& look, const QString& text, Mark mark, QWidget* parent = nullptr);

    // Its position in an ordering, from 1, or 0 if it has none yet.
    void setNumber(int number);
    // Turns it into a result that cannot be clicked, with a tag such as "Your answer".
    void showVerdict(Verdict verdict, const QString& tag);
    Verdict verdict() const { return verdict_; }
    const QString& tag() const { return tag_; }
    void setCompact(bool compact);
    // Asks only for the width of its text, so that several fit in a row.
    void setNarrow() { isNarrow_ = true; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    QRect textRect(const QRect& whole) const;
    QFont tagFont() const;
    void paintMark(QPainter& painter, const QRectF& place, drawing::Ink ink) const;

    const Look& look_;
    QString label_;  // not the button's text, where & would make a shortcut
    QString tag_;
    Mark mark_;
    Verdict verdict_ = Verdict::none;
    int number_ = 0;
    bool compact_ = false;
    bool isNarrow_ = false;
    bool showsFocus_ = false;
};

}  // namespace lockstep::window
