// SPDX-License-Identifier: GPL-3.0-or-later
// What the Learn pages say about lessons and courses.
#pragma once

#include <string>
#include <vector>

#include "session/library/shelf.h"

namespace lockstep::session {

std::string durationOf(const ShelfLesson& lesson);  // "7 min"
std::string lineOf(const ShelfLesson& lesson,
                   const lesson::Progress& progress);     // "7 min · 5 pages"
std::string lineOf(const ShelfCourse& course, int done);  // "8 lessons · 64 min · 2 completed"
// "Builds on …", or empty.
std::string needsOf(const ShelfLesson& lesson, const LessonShelf& shelf);
struct FirstTries {
    std::size_t correct = 0;
    std::size_t asked = 0;
};
FirstTries firstTriesIn(const lesson::Progress& progress);

// From 0 to 1.
double shareDone(const ShelfLesson& lesson, const lesson::Progress& progress);

struct CourseProgress {
    int done = 0;  // lessons
    double share = 0;
};
CourseProgress progressIn(const ShelfCourse& course, const LessonShelf& shelf);

inline constexpr std::size_t maxSearchResults = 30;
// Alternates between plain and highlighted text, starting and ending with plain.
std::vector<std::string> excerptPieces(const lesson::SearchHit& hit);
// A search result's course and kind: "Raft · Scenario".
std::string lineOf(const lesson::SearchHit& hit, const LessonShelf& shelf);

}  // namespace lockstep::session
