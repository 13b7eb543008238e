// SPDX-License-Identifier: GPL-3.0-or-later
// Saves unsubmitted answers and unfinished goals, and restores them when their task opens again.
// Drafts have a file of their own, so they never reach a results file or a score.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "io/record_file.h"
#include "session/library/shelf.h"
#include "session/task/task_state.h"

namespace lockstep::session {

inline constexpr io::DocumentFormat taskDraftFormat{"unfinished-work", "unfinished answer", 1,
                                                    io::keepCompleteLines};

// Each line of this file is one draft, and the newest comes first.
std::filesystem::path draftFileOf(const LessonShelf& shelf, const std::string& lessonId);

class TaskDrafts {
public:
    // Keeps the drafts in memory only.
    TaskDrafts() = default;
    // Also starts the first question with this answer, unless it is empty.
    explicit TaskDrafts(std::string answer) : answer_(std::move(answer)) {}
    // The shelf must outlive this object.
    TaskDrafts(const LessonShelf& shelf, const std::string& lessonId);

    // The last section of the page whose task has a draft.
    std::optional<std::size_t> lastSectionWithDraft(const lesson::Page& page) const;

    // Call when a task starts. A draft is dropped if the task has changed in a way that could give
    // it another meaning. `lastCheck` continues a sheet that has no draft.
    void restore(PageScreens& screens, TaskState& task, const lesson::GivenAnswer& lastCheck,
                 bool isRedo);
    // Saves the work on that task, or deletes the draft if it is finished. True if it wrote.
    bool save(const PageScreens& screens, const TaskState& task);
    // Makes that task blank the next time that it starts.
    void startOver() { write(""); }
    // Makes the next restore() of a goal replay this script instead of the draft, if not empty.
    void useAttempt(const std::string& script) { attempt_ = script; }
    // An action can change a goal's run without changing its length.
    void noticeAction() { savedEnd_.reset(); }

private:
    std::vector<io::Record> read() const;
    void write(const std::optional<std::string>& draft);
    std::optional<std::string> currentDraft(const PageScreens& screens, const TaskState& task);

    const LessonShelf* shelf_ = nullptr;
    std::filesystem::path file_;
    std::string inMemory_;
    std::string task_;     // identifies the current task; empty if there is none
    std::string context_;  // a hash of what gives its draft a meaning
    std::optional<std::string> saved_;
    std::optional<lesson::RunPosition> savedEnd_;
    std::string attempt_;
    std::string answer_;
};

}  // namespace lockstep::session
