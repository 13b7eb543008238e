// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/review/book.h"

#include "window/call_later.h"

namespace lockstep::window {

namespace {

constexpr int settledMilliseconds = 800;
const QDate firstDay(1970, 1, 1);

}  // namespace

ReviewBook::ReviewBook(const LessonShelf& shelf, QObject* parent)
    : QObject(parent), schedule_(shelf) {
    setUpDelay(soon_, settledMilliseconds, this, &ReviewBook::notice);
    // What was answered just before the window closed, or before there was a review.
    soon_.start();
}

lesson::Day ReviewBook::day() const { return static_cast<lesson::Day>(firstDay.daysTo(today_())); }

QDate ReviewBook::nextDay() const {
    const lesson::Day next = schedule_.nextDay(day());
    return next > 0 ? firstDay.addDays(next) : QDate();
}

}  // namespace lockstep::window
