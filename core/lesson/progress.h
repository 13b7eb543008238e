// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "io/saved_files.h"
#include "lesson/outline.h"

namespace lockstep::lesson {

enum class AnswerState { right, wrong, skipped };

struct GivenAnswer {
    AnswerState state = AnswerState::skipped;
    std::string given;  // "0" or "0 2": choices; or what was typed or clicked
    std::string note;   // what the learner says was wrong

    bool operator==(const GivenAnswer&) const = default;
};

// The history of one question. Once the learner has answered or seen the key,
// `first` and `wasRevealed` never change again.
struct Attempts {
    std::size_t count = 0;     // answers submitted; Show answer is not one
    bool wasRevealed = false;  // the key was shown before the first answer
    GivenAnswer first;         // skipped while `count` is 0; never has a note
    GivenAnswer latest;        // likewise

    bool operator==(const Attempts&) const = default;
    bool isEmpty() const { return count == 0 && !wasRevealed; }
    bool isRightFirstTry() const {
        return !wasRevealed && first.state == AnswerState::right;
    }
};

// How far a learner has come in one lesson. Work on retired tasks has places
// that are on no page; see isRetired() and history.h.
struct Progress {
    std::size_t page = 0;      // where to go on
    std::size_t furthest = 0;  // pages reached, from 0
    bool done = false;
    std::map<PieceKey, GivenAnswer> answers;
    std::set<PieceKey> goals;
    // Only the histories that `answers` does not imply. Use attemptsAt().
    std::map<PieceKey, Attempts> attempts = {};
    // How each goal was reached (goal_script.h). A reached goal without a
    // script stays reached, but earns no point.
    std::map<PieceKey, std::string> goalScripts = {};
    // The earlier release whose tasks make up the score, if they differ from
    // today's. A learner who continues an unfinished lesson moves on from it.
    std::string release = {};

    bool operator==(const Progress&) const = default;
    bool started() const { return page > 0 || done || !answers.empty(); }
    bool hasWork() const {
        return !answers.empty() || !attempts.empty() || !goals.empty();
    }

    // An answer without a recorded history, as older releases saved it, is a
    // first attempt. A skipped one was revealed.
    Attempts attemptsAt(PieceKey place) const;
    // Call after changing `answers`, not before.
    void setAttempts(PieceKey place, const Attempts& history);
    // Every question that has been answered or revealed.
    std::set<PieceKey> attempted() const;

    // Records a new answer, or with a skipped one, that the key was shown.
    void submit(PieceKey place, const GivenAnswer& answer);
    // Records that the key was shown outside the lesson. The question stays
    // open, and nothing changes if it has been answered.
    void reveal(PieceKey place);
    // Opens a question again and keeps its history. Use this for Try again
    // instead of erasing from `answers`. A goal that was reached without a
    // script is opened again too.
    void reopen(PieceKey place);
};

// What came of one lesson in two windows that both began with `before`: what
// was changed here counts, and for the rest what the other window kept. What is
// done stays done, and the attempt that was saved first stays the first.
Progress merged(const Progress& before, const Progress& here,
                const Progress& there);

// Adds progress from another device or a later results file. The first attempts
// in `saved` stay, and adding the same progress twice changes nothing.
Progress combined(Progress saved, const Progress& imported);

// Moves progress from one edition of a lesson to another (see outline.h), and
// drops what a teacher's lesson no longer asks.
Progress translated(const Progress& progress, const Outline& before,
                    const Outline& now);

// The text of a progress file.
std::string writeProgress(const Progress& progress, const Outline& lesson);

// The progress that the text of a progress file holds for this lesson.
Progress readProgress(const std::string& text, const Outline& lesson);

extern const io::DocumentFormat progressFormat;

// Keeps progress in a folder, with one small text file per lesson. Answers
// belong to their questions, so they survive edits to the lesson (outline.h).
// An answer whose question is gone stays in the file in case it comes back.
class ProgressStore {
public:
    // Without `files`, the store writes through its own, synchronously.
    explicit ProgressStore(std::filesystem::path folder,
                           std::shared_ptr<io::SavedFiles> files = nullptr);

    Progress load(const Outline& lesson) const;

    // Merges with what another window has saved since `before` was loaded or
    // saved, and leaves the result in `progress`. Returns false, and why, if a
    // write has failed. The progress then waits in files(), for load() too.
    bool save(const Outline& lesson, const Progress& before, Progress& progress,
              std::string& why) const;

    const std::filesystem::path& folder() const { return folder_; }
    std::filesystem::path fileOf(const std::string& lesson) const;
    // Everything in the folder is read and written through this.
    io::SavedFiles& files() const { return *files_; }

private:
    std::filesystem::path folder_;
    std::shared_ptr<io::SavedFiles> files_;
};

}  // namespace lockstep::lesson
