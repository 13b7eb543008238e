// SPDX-License-Identifier: GPL-3.0-or-later
// What the lessons' progress has wrong, and when it comes back: the one place that knows the day.
#pragma once

#include <QDate>
#include <QObject>
#include <QTimer>
#include <functional>
#include <vector>

#include "session/practice/review_schedule.h"
#include "window/lesson/shelf.h"

namespace lockstep::window {

class ReviewBook final : public QObject {
    Q_OBJECT

public:
    // It is kept beside the lessons' progress.
    explicit ReviewBook(const LessonShelf& shelf, QObject* parent = nullptr);

    // Today's date, for tests.
    void setCalendar(std::function<QDate()> today) { today_ = std::move(today); }

    // Looks at once what was answered wrongly in the meantime; or a little later, with much else.
    void notice() { schedule_.notice(day()); }
    void noticeSoon() { soon_.start(); }

    // What is to be asked today.
    std::vector<lesson::ReviewQuestion> questions() const { return schedule_.questions(day()); }
    bool canPractice() const { return schedule_.canPractice(); }
    // The date of the next review. It is invalid if nothing is scheduled.
    QDate nextDay() const;
    lesson::Day day() const;
    session::ReviewSchedule& schedule() { return schedule_; }

private:
    session::ReviewSchedule schedule_;
    std::function<QDate()> today_ = &QDate::currentDate;
    QTimer soon_;
};

}  // namespace lockstep::window
