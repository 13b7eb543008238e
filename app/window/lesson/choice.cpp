// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/choice.h"

#include <QFocusEvent>
#include <QPainter>
#include <algorithm>

#include "window/lesson/status_icon.h"
#include "window/lesson/text.h"

namespace lockstep::window {

using drawing::Ink;

namespace {

constexpr double choiceTextSize = 13;
constexpr double choicePadding = 12;
constexpr double choiceMarkSize = 17;
constexpr double choiceTextIndent = 39;
constexpr double choiceRadius = 7;

}  // namespace

LessonChoice::LessonChoice(const Look& look, const QString& text, Mark mark, QWidget* parent)
    : QAbstractButton(parent), look_(look), label_(text), mark_(mark) {
    setAccessibleName(text);
    setCheckable(true);
    // Screen readers announce an exclusive button as a radio button.
    setAutoExclusive(mark == Mark::radio);
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    connect(&look_, &Look::changed, this, [this] {
        updateGeometry();
        update();
    });
}

void LessonChoice::setNumber(int number) {
    number_ = number;
    setAccessibleDescription(number > 0 ? tr("Position %1").arg(number) : QString());
    update();
}

void LessonChoice::showVerdict(Verdict verdict, const QString& tag) {
    verdict_ = verdict;
    tag_ = tag;
    setEnabled(false);
    setCursor(Qt::ArrowCursor);
    QString meaning = verdict == Verdict::right ? tr("Correct") : tr("Incorrect");
    if (verdict == Verdict::missed) meaning = tr("Correct, but not your answer");
    if (verdict == Verdict::follows) meaning = tr("Not counted as another mistake");
    setAccessibleDescription(tag.isEmpty() ? meaning : tr("%1: %2").arg(tag, meaning));
    updateGeometry();
}

void LessonChoice::setCompact(bool compact) {
    compact_ = compact;
    updateGeometry();
}

QFont LessonChoice::tagFont() const { return look_.words(11, QFont::DemiBold); }

QRect LessonChoice::textRect(const QRect& whole) const {
    const int padding = look_.pixels(choicePadding);
    const int tag = tag_.isEmpty() ? 0 : QFontMetrics(tagFont()).horizontalAdvance(tag_) + padding;
    return whole.adjusted(look_.pixels(choiceTextIndent), 0, -padding - tag, 0);
}

int LessonChoice::heightForWidth(int width) const {
    const int room = textRect({0, 0, width, height()}).width();
    const int text = wrappedSize(label_, look_.words(choiceTextSize), room).height();
    return text + 2 * look_.pixels(compact_ ? choicePadding / 2 : choicePadding);
}

QSize LessonChoice::sizeHint() const {
    const int text = QFontMetrics(look_.words(choiceTextSize)).horizontalAdvance(label_);
    const int width =
        isNarrow_ ? text + look_.pixels(choiceTextIndent + choicePadding + 3) : look_.pixels(240);
    return {width, heightForWidth(width)};
}

// One line. How many it needs depends on the width, which is not known here.
QSize LessonChoice::minimumSizeHint() const {
    return {look_.pixels(isNarrow_ ? 50 : 100), look_.pixels(26)};
}

void LessonChoice::focusInEvent(QFocusEvent* event) {
    showsFocus_ = event->reason() != Qt::MouseFocusReason;
    QAbstractButton::focusInEvent(event);
}

void LessonChoice::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    Ink ink = isChecked() ? Ink::accent : Ink::none;
    if (verdict_ != Verdict::none) ink = verdict_ == Verdict::wrong ? Ink::no : Ink::yes;
    if (verdict_ == Verdict::follows) ink = Ink::muted;
    const bool isDashed = verdict_ == Verdict::missed || verdict_ == Verdict::follows;
    // Hover and focus use neutral colors, so that only a selected choice looks selected.
    const Ink border = underMouse() && isEnabled() ? Ink::muted : Ink::line;
    const double radius = look_.pixels(choiceRadius);
    const double inset = ink ? 1 : 0.5;
    painter.setPen(QPen(look_.color(ink ? ink : border), ink ? 1.6 : 1,
                        isDashed ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(
        look_.color(ink && verdict_ != Verdict::wrong && !isDashed ? ink.soft() : Ink::panel));
    painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), radius, radius);
    if (hasFocus() && showsFocus_) {
        painter.setPen(QPen(look_.color(Ink::text), 1, Qt::DotLine));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(rect()).adjusted(3.5, 3.5, -3.5, -3.5), 5, 5);
    }
    const int padding = look_.pixels(choicePadding);
    const double side = look_.pixels(choiceMarkSize);
    paintMark(painter, {static_cast<double>(padding), (height() - side) / 2, side, side}, ink);
    painter.setFont(look_.words(choiceTextSize));
    painter.setPen(look_.color(isEnabled() || ink ? Ink::text : Ink::muted));
    painter.drawText(textRect(rect()), Qt::TextWordWrap | Qt::AlignVCenter, label_);
    if (tag_.isEmpty()) return;
    painter.setFont(tagFont());
    painter.setPen(look_.color(ink));
    painter.drawText(rect().adjusted(0, 0, -padding, 0), Qt::AlignRight | Qt::AlignVCenter, tag_);
}

// `ink` is empty unless the choice is selected or has a verdict.
void LessonChoice::paintMark(QPainter& painter, const QRectF& place, Ink ink) const {
    if (verdict_ == Verdict::missed || verdict_ == Verdict::follows)
        return paintArrowIcon(painter, place, look_.color(ink));
    if (verdict_ != Verdict::none && mark_ != Mark::number)
        return paintStatusIcon(painter, look_, place, verdict_ == Verdict::right);
    const QColor color = look_.color(ink ? ink : Ink::muted);
    const auto drawShape = [&](const QRectF& box) {
        mark_ == Mark::radio ? painter.drawEllipse(box) : painter.drawRoundedRect(box, 3, 3);
    };
    painter.setPen(QPen(color, 1.5));
    painter.setBrush(look_.color(Ink::panel));
    drawShape(place.adjusted(1, 1, -1, -1));
    if (number_ > 0) {
        painter.setFont(look_.words(11, QFont::Bold));
        painter.drawText(place, Qt::AlignCenter, QString::number(number_));
    }
    if (!ink || mark_ == Mark::number) return;
    const double inset = place.width() / 4;
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    drawShape(place.adjusted(inset, inset, -inset, -inset));
}

}  // namespace lockstep::window
