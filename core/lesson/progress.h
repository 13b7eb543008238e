// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>

#include "lesson/outline.h"

namespace lockstep::lesson {

enum class AnswerState { right, wrong, skipped };

struct GivenAnswer {
    AnswerState state = AnswerState::skipped;
    std::string given;  // "0" or "0 2": choices; or what was typed or clicked
    std::string note;   // what the learner says was wrong

    bool operator==(const GivenAnswer&) const = default;
};

// How far a learner has come in one lesson.
struct Progress {
    std::size_t page = 0;      // where to go on
    std::size_t furthest = 0;  // pages reached, from 0
    bool done = false;
    std::map<PieceKey, GivenAnswer> answers;
    std::set<PieceKey> goals;

    bool operator==(const Progress&) const = default;
    bool started() const { return page > 0 || done || !answers.empty(); }
};

// What came of one lesson in two windows that both began with `before`: what
// was changed here counts, and for the rest what the other window kept. What is
// done stays done.
Progress merged(const Progress& before, const Progress& here,
                const Progress& there);

// The progress that the text of a progress file holds for this lesson.
Progress readProgress(const std::string& text, const Outline& lesson);

// Keeps progress in a folder, one small text file a lesson. Answers belong to
// their questions: they are found again in a text that was improved since, see
// outline.h. An answer whose question is gone waits in the file, should it
// come back. A file is replaced whole or not at all, and one that is broken
// costs no more than what it held.
class ProgressStore {
public:
    explicit ProgressStore(std::filesystem::path folder);

    Progress load(const Outline& lesson) const;

    // Merges with what another window has kept since `before` was loaded or
    // saved; `progress` is then what stands in the file. False, and why, if it
    // could not be written; what was kept before is then still there. Two
    // programs must not save at the same time.
    bool save(const Outline& lesson, const Progress& before, Progress& progress,
              std::string& why) const;

    const std::filesystem::path& folder() const { return folder_; }
    std::filesystem::path fileOf(const std::string& lesson) const;

private:
    std::filesystem::path folder_;
};

}  // namespace lockstep::lesson
