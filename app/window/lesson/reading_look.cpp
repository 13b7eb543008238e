// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/reading_look.h"

#include <QEvent>
#include <utility>

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

namespace {

class ReadingLook final : public QObject {
public:
    ReadingLook(QWidget& column, const Look& window);

    const Look& look() const { return reading_; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void follow();
    void apply();

    const Look& window_;
    QWidget& column_;
    Look reading_;
    bool isLow_ = false;
};

ReadingLook::ReadingLook(QWidget& column, const Look& window)
    : QObject(&column), window_(window), column_(column) {
    apply();
    connect(&window_, &Look::changed, this, &ReadingLook::follow);
    connect(&reading_, &Look::changed, this, &ReadingLook::apply);
    column_.installEventFilter(this);
}

bool ReadingLook::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::Resize) follow();
    return false;
}

// Body text is 16 pixels in the usual column, and a line has 50 to 70 characters.
void ReadingLook::follow() {
    constexpr double usualWidth = 450;
    constexpr double largeWidth = 600;
    const double width = column_.width() / window_.scale();
    const bool isLow = window_.height() != Look::Height::usual;
    const double larger = isLow ? 1 : width >= largeWidth ? 1.4 : width >= usualWidth ? 1.2 : 1;
    reading_.setChoice(window_.choice());
    reading_.setReducedMotion(window_.reducedMotion());
    reading_.setTextSize(window_.textSize() * larger);
    if (std::exchange(isLow_, isLow) != isLow) apply();
}

// The roles that only a lesson has, besides those of the window's style sheet.
void ReadingLook::apply() {
    const auto color = [&](Ink ink) { return reading_.color(ink).name(); };
    const auto px = [&](double length) { return QString::number(reading_.pixels(length)); };
    QString sheet =
        uR"(
QLabel[role="question"] { font-size: %1px; font-weight: 600; }
QLabel[role="verdict"] { font-size: %1px; font-weight: 700; }
QLabel[role="goal"] { font-size: %2px; font-weight: 600; }
QLabel[role="notice"] { font-size: %3px; padding: %4px %5px; border-radius: %4px; }
QLineEdit[role="answer"] { font-size: %1px; min-height: %6px; }
QFrame[role="foot"] QPushButton { font-size: %3px; min-height: %7px; }
QPushButton[role="target"] { min-height: %6px; min-width: %6px; })"_s.arg(
            px(15), px(13.5), px(12.5), px(6), px(8), px(24), px(isLow_ ? 18 : 24));
    sheet +=
        uR"(
QLabel[state="accent"] { color: %1; }
QLabel[role="notice"] { background: %2; }
QLabel[role="notice"][state="reached"] { background: %3; font-weight: 600; }
QLabel[role="notice"][state="explained"] { background: %3; }
QLabel[role="notice"][state="failed"] { background: %4; }
QFrame[role="term"] { background: %2; border-top: 1px solid %5; }
QFrame[role="foot"] { border-top: 1px solid %5; }
QPushButton[role="target"]:focus:!checked { border: 2px dotted %6; }
QPushButton[role="inline"] { background: transparent; color: %1; font-size: %7px; min-height: 0;
    border: 1px solid transparent; border-radius: 3px; padding: 2px 0; }
QPushButton[role="plain"] { background: transparent; color: %6; border: 1px solid transparent;
    padding: %8px %9px; }
QPushButton[role="inline"]:hover { text-decoration: underline; }
QPushButton[role="plain"]:hover { color: %1; }
QPushButton[role="plain"]:disabled { color: %5; }
QPushButton[role="inline"]:focus, QPushButton[role="plain"]:focus { border-color: %1; })"_s.arg(
            color(Ink::accent), color(Ink::accent.soft()), color(Ink::yes.soft()),
            color(Ink::no.soft()), color(Ink::line), color(Ink::muted), px(12), px(5), px(6));
    // Words of their own size, as on a wall.
    const bool isLarger = reading_.textSize() != window_.textSize();
    // Qt keeps a minimum width after its rule is gone, so there is always one.
    sheet += u"QFrame[role=\"foot\"] QPushButton[role=\"primary\"] { min-width: %1px; }"_s.arg(
        px(isLarger ? 76 : 56));
    if (isLarger) sheet.prepend(reading_.styleSheet());
    if (sheet != column_.styleSheet()) column_.setStyleSheet(sheet);
}

}  // namespace

const Look& readingLookOf(QWidget& column, const Look& window) {
    return (new ReadingLook(column, window))->look();
}

}  // namespace lockstep::window
