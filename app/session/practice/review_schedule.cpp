// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/practice/review_schedule.h"

#include <deque>
#include <set>

#include "base/message.h"

namespace lockstep::session {

namespace {

// Fills in how far the learner got in each lesson. Review shows the answer, so this also removes
// the questions that they have yet to answer. The sources that it returns point into `outlines`.
std::vector<lesson::ReviewSource> withProgress(std::vector<lesson::ReviewSource> sources,
                                               const LessonShelf& shelf,
                                               std::deque<lesson::Outline>& outlines) {
    for (lesson::ReviewSource& source : sources) {
        const lesson::Progress progress = shelf.store().load(*source.outline);
        source.isKnown = progress.started();
        source.furthest = progress.done ? lesson::nowhere : progress.furthest;
        if (!source.isKnown || progress.done) continue;
        lesson::Outline& outline = outlines.emplace_back(*source.outline);
        std::erase_if(outline.asked, [&](const lesson::AskedMark& asked) {
            return progress.attemptsAt(asked.place).isEmpty();
        });
        source.outline = &outline;
    }
    return sources;
}

}  // namespace

ReviewSchedule::ReviewSchedule(const LessonShelf& shelf)
    : shelf_(shelf), review_(lesson::loadReview(shelf.progressFolder(), shelf.files())) {}

// In course order, which is the order of the practice questions. withProgress() completes them.
std::vector<lesson::ReviewSource> ReviewSchedule::sources() const {
    std::set<std::string> ids;
    for (const auto& one : shelf_.startedLessons())
        ids.insert(one->lesson.meta.id);
    for (const lesson::Missed& missed : review_.missed())
        ids.insert(missed.question.lesson);
    std::vector<lesson::ReviewSource> sources;
    if (ids.empty()) return sources;
    const ShelfLessons inPacks = shelf_.packLessons();
    for (const ShelfLessons* lessons :
         {&shelf_.lessons(), &shelf_.added(), &shelf_.opened(), &inPacks}) {
        for (const auto& listed : *lessons) {
            if (ids.erase(listed->lesson.meta.id) == 0) continue;
            const auto one = shelf_.find(listed->lesson.meta.id);
            sources.push_back({&one->lesson, &one->outline});
        }
    }
    return sources;
}

// Reloads first, because another window may have saved since.
bool ReviewSchedule::change(const std::function<bool(lesson::Review&)>& work) {
    const auto lock = shelf_.lockProgress();
    review_ = lesson::loadReview(shelf_.progressFolder(), shelf_.files());
    if (!work(review_)) return false;
    std::string ignored;  // LessonShelf::retrySaving() reports it
    lesson::saveReview(shelf_.store(), review_, ignored);
    saved.notify();
    return true;
}

bool ReviewSchedule::notice(lesson::Day today) {
    return change([&](lesson::Review& review) {
        bool isNew = false;
        for (const auto& one : shelf_.startedLessons()) {
            const lesson::ReviewSource source{&one->lesson, &one->outline, true};
            isNew = review.notice(source, shelf_.progressOf(*one), today) || isNew;
        }
        return isNew;
    });
}

bool ReviewSchedule::answered(std::size_t missed, bool isRight, lesson::Day today) {
    return change([&](lesson::Review& review) {
        if (missed >= review.missed().size()) return false;
        review.answered(missed, isRight, today);
        return true;
    });
}

std::vector<lesson::ReviewQuestion> ReviewSchedule::questions(lesson::Day today) const {
    std::deque<lesson::Outline> outlines;
    return review_.questions(withProgress(sources(), shelf_, outlines), today);
}

std::vector<lesson::ReviewQuestion> ReviewSchedule::practice(std::size_t round) const {
    std::deque<lesson::Outline> outlines;
    return review_.practice(withProgress(sources(), shelf_, outlines), round);
}

ReviewText describeDue(std::size_t questions) {
    if (questions == 0)
        return {"Nothing is due today", "Answer a few questions from your lessons."};
    return {questions == 1 ? "1 question is due"
                           : text::message("{count} questions are due", {{"count", questions}}),
            "Practice the concepts you missed."};
}

ReviewText describeQuestion(const lesson::ReviewQuestion& question, const TopicInfo& topic) {
    return {question.missed == lesson::nowhere ? "Practice"
            : question.isTheSame               ? "Try it again"
                                               : "Same concept, new example",
            text::message("From {course}: {lesson}",
                          {{"course", topic.title}, {"lesson", question.lesson->meta.title}})};
}

ReviewText describeEnd(std::size_t correct, std::size_t asked, const std::string& nextDate) {
    return {asked == 0 ? "Nothing to review today"
                       : text::message("{correct} of {asked} correct",
                                       {{"correct", correct}, {"asked", asked}}),
            nextDate.empty()
                ? "Questions you miss in a lesson appear here the next day, and again at longer "
                  "intervals."
                : text::message("Your next review is on {date}.", {{"date", nextDate}})};
}

}  // namespace lockstep::session
