// SPDX-License-Identifier: GPL-3.0-or-later
// What the lessons' progress has wrong, and when it comes back: the one place that knows the day.
#pragma once

#include <QDate>
#include <QObject>
#include <QTimer>
#include <functional>
#include <vector>

#include "session/review_schedule.h"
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
    void notice();
    void noticeSoon() { soon_.start(); }

    // What is to be asked today.
    std::vector<lesson::ReviewQuestion> questions() const;
    std::vector<lesson::ReviewQuestion> practice(std::size_t round) const;
    bool canPractice() const;
    void answered(std::size_t missed, bool isRight);
    // The day on which more comes; no valid date if nothing does.
    QDate nextDay() const;

Q_SIGNALS:
    void changed();

private:
    lesson::Day day() const;

    session::ReviewSchedule schedule_;
    std::function<QDate()> today_ = &QDate::currentDate;
    QTimer soon_;
};

}  // namespace lockstep::window
