// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/lesson/reading_look.h"

#include <QEvent>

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

// A line of text has some sixty to eighty letters, as in a book.
void ReadingLook::follow() {
    const double wide = column_.width() / window_.scale();
    const bool isLow = window_.height() != Look::Height::usual;
    const double larger = isLow ? 1 : wide >= 640 ? 1.3 : wide >= 460 ? 1.2 : 1;
    reading_.setChoice(window_.choice());
    reading_.setReducedMotion(window_.reducedMotion());
    reading_.setTextSize(window_.textSize() * larger);
}

// The roles that only a lesson has, besides those of the window's style sheet.
void ReadingLook::apply() {
    const auto color = [&](Ink ink) { return reading_.color(ink).name(); };
    const QString bar = u"border-left: 3px solid %1; padding-left: %2px;"_s;
    QString sheet =
        u"QLabel[role=\"question\"] { font-size: %1px; font-weight: 600; }"
        "QLabel[role=\"verdict\"] { font-size: %1px; font-weight: 600; }"
        "QLabel[state=\"accent\"] { color: %2; }"
        "QLabel[state=\"waiting\"] { color: %3; font-weight: 400; }"
        "QFrame[role=\"goal\"] { background: %4; border: 1px solid %5; border-radius: 10px; }"
        "QFrame[role=\"term\"] { background: %6; border-top: 1px solid %5; }"
        "QFrame[role=\"foot\"] { border-top: 1px solid %5; }"_s.arg(
            QString::number(reading_.pixels(13.5)), color(Ink::accent), color(Ink::muted),
            color(Ink::panel), color(Ink::line), color(Ink::accent.soft()));
    sheet += u"QLabel[role=\"feedback\"] { %1 } QLabel[role=\"explain\"] { %2 }"_s.arg(
        bar.arg(color(Ink::accent)).arg(reading_.pixels(8)),
        bar.arg(color(Ink::leader)).arg(reading_.pixels(8)));
    // Words of their own size, as on a wall.
    const bool isLarger = reading_.textSize() != window_.textSize();
    column_.setStyleSheet(isLarger ? reading_.styleSheet() + sheet : sheet);
}

}  // namespace

const Look& readingLookOf(QWidget& column, const Look& window) {
    return (new ReadingLook(column, window))->look();
}

}  // namespace lockstep::window
