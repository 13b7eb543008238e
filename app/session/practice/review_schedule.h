// SPDX-License-Identifier: GPL-3.0-or-later
// The learner's review schedule, which is saved beside their progress.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "kernel/topic.h"
#include "lesson/review.h"
#include "session/library/shelf.h"
#include "session/run/notifier.h"

namespace lockstep::session {

class ReviewSchedule {
public:
    explicit ReviewSchedule(const LessonShelf& shelf);

    const LessonShelf& shelf() const { return shelf_; }

    // Schedules the questions that were answered incorrectly. These two return true on a change.
    bool notice(lesson::Day today);
    bool answered(std::size_t missed, bool isRight, lesson::Day today);

    std::vector<lesson::ReviewQuestion> questions(lesson::Day today) const;
    std::vector<lesson::ReviewQuestion> practice(std::size_t round) const;
    bool canPractice() const { return !practice(0).empty(); }
    // Zero if nothing is scheduled after today.
    lesson::Day nextDay(lesson::Day today) const { return review_.nextDay(today); }

    Notifier<ReviewSchedule> saved;

private:
    bool change(const std::function<bool(lesson::Review&)>& work);
    std::vector<lesson::ReviewSource> sources() const;

    const LessonShelf& shelf_;
    lesson::Review review_;
};

struct ReviewText {
    std::string title;
    std::string detail;
};
// For the card on the Learn page.
ReviewText describeDue(std::size_t questions);
// Above a question.
ReviewText describeQuestion(const lesson::ReviewQuestion& question, const TopicInfo& topic);
// After the last question. `nextDate` is empty if nothing more is scheduled.
ReviewText describeEnd(std::size_t correct, std::size_t asked, const std::string& nextDate);

}  // namespace lockstep::session
