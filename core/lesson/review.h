// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "lesson/lesson.h"
#include "lesson/progress.h"

namespace lockstep::lesson {

// Days since the first of January 1970. Whoever asks has the calendar.
using Day = std::int32_t;

// A lesson that questions are taken from; it outlives what names it.
struct ReviewSource {
    const Lesson* lesson = nullptr;
    const Outline* outline = nullptr;
    bool isKnown = false;            // the learner has begun it
    std::size_t furthest = nowhere;  // the last page that the learner has seen
};

// A question that was answered wrongly.
struct Missed {
    Outline question;           // its lesson, its page's heading, and it alone
    std::string misconception;  // that the answer was made for: "M6"; or empty
    std::size_t right = 0;      // how often it was right since, in a row
    Day due = 0;
    bool stands = true;  // the lesson still has the wrong answer
};

// What is asked for it.
struct ReviewQuestion {
    std::size_t missed = 0;  // its place in Review::missed()
    const Lesson* lesson = nullptr;
    PieceKey place;
    bool isTheSame = false;  // the very question that was missed
};

// What was answered wrongly comes back after some days, in other clothes: with
// a question about the same misconception from another topic's lesson that the
// learner has opened, or where there is none, once more itself.
class Review {
public:
    // So many days after it was missed, and after each right answer.
    static constexpr std::array<Day, 4> waits{1, 3, 7, 21};
    static constexpr std::size_t mostADay = 5;

    // Takes notes of what a lesson's progress has wrong. True if there is news.
    bool notice(const ReviewSource& source, const Progress& progress,
                Day today);

    // What is to be asked today; less what was asked today already.
    std::vector<ReviewQuestion> questions(
        const std::vector<ReviewSource>& sources, Day today) const;
    // A few questions from pages that the learner has seen, whatever is due:
    // missed ones first. Each round continues where the one before it ended.
    // Their answers do not change the schedule, so `missed` is `nowhere`.
    std::vector<ReviewQuestion> practice(
        const std::vector<ReviewSource>& sources, std::size_t round) const;

    void answered(std::size_t missed, bool isRight, Day today);
    // The next day after this one on which something comes; 0: never.
    Day nextDay(Day today) const;

    const std::vector<Missed>& missed() const { return missed_; }

    // Adds the other review's questions that this one does not have.
    void add(const Review& other);

    // A small text, in which a line that is not understood is passed over.
    std::string text() const;
    static Review read(std::string_view text);

private:
    std::vector<Missed> missed_;
    Day lastDay_ = 0;  // on which some were asked
    std::size_t askedThen_ = 0;
};

// The lesson cut to one question: its last page has that, the words before it
// and its outcome, and all that came before has happened.
Lesson cutTo(const Lesson& lesson, PieceKey question);

// The review in a folder, beside the progress. One that cannot be read is
// empty. Two programs must not save at the same time.
Review loadReview(const std::filesystem::path& folder,
                  const io::SavedFiles& files = {});
// False, and why, if it could not be written; it then waits in the store.
bool saveReview(const ProgressStore& store, const Review& review,
                std::string& why);

}  // namespace lockstep::lesson
