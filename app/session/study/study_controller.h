// SPDX-License-Identifier: GPL-3.0-or-later
// Runs practice, "You are the node" and practice exams, from the first problem to the results.
// Every change is autosaved, and merged with what another window has done in the same set.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "session/lesson/page_controller.h"
#include "session/study/held_rules.h"
#include "session/study/problem_set.h"
#include "session/study/set_problems.h"
#include "session/study/set_store.h"
#include "session/study/skill_book.h"
#include "session/study/study_view.h"

namespace lockstep::session {

class StudyController final : public PageOwner {
public:
    StudyController(PageController& page, SkillBook& book);

    // Resumes the action's saved set if it has one. If there is nothing to ask, the summary says
    // so.
    void start(const StudyAction& action, std::uint64_t seed);
    // Other exams stay as they are.
    void startExam(const ExamOptions& options, std::uint64_t seed);
    // Goes to the summary. Returns false if there would be nothing on it: leave the screen instead.
    bool stop();
    // Opens a problem from the summary. If the set is finished, runs it with the student's answer.
    void explain(std::size_t index);
    // Shows what another window has done in this set. Saving does not depend on it.
    void refresh();

    // An exam's clock runs only while the front end calls passTime(), about once a second, so the
    // computer's date and time have no effect on it.
    bool isTimed() const { return set_.secondsLeft && !set_.isFinished; }
    void passTime(double seconds);

    StudyView view() const;
    StudySummary summary() const;
    const ProblemSet& set() const { return set_; }
    bool showsPage() const { return problem_ || refutation_; }
    // Null if the summary or a refutation is shown.
    const practice::Problem* problem() const { return problem_ ? &*problem_ : nullptr; }
    const SetEntry& entry() const { return entry_; }  // requires a problem
    // Null unless the student has chosen one.
    const exercises::Role* role() const;

    Notifier<StudyController> advanced;  // to another problem, or to the summary

private:
    void saveProgress() override;
    bool isLastPage() const override { return !set_.isFinished && current_ + 1 >= plannedCount(); }
    void nextPage() override;
    std::string nextLabel() const override;
    std::string headingWhileWatching() const override;
    bool hasPreviousPage() const override {
        return refutation_ ? refutationPage_ > 0 : defersFeedback() && previousIndex();
    }
    void previousPage() override;
    std::uint64_t choiceSeed() const override;
    TaskDrafts drafts() const override {
        return TaskDrafts(set_.isFinished ? entry_.answer : entry_.draft);
    }
    bool defersFeedback() const override { return set_.isExam && !set_.isFinished; }
    std::string noteAt(lesson::PieceKey) const override { return entry_.note; }
    void saveNote(lesson::PieceKey, const std::string& note) override;

    void reset(ProblemSet set, const std::string& course, const Random& random);
    void startPractice(const StudyAction& action, std::uint64_t seed);
    void askNext();
    void showRefutation(std::size_t page);
    bool isRefuting() const { return refutation_ && refutationPage_ > 0 && page_.isWatching(); }
    // The held rule that the answer on the page has just followed, unless this set is about it.
    std::optional<HeldRule> diagnosis() const;
    bool needsPractice() const;
    // A set about a wrong rule lasts until the rule can be cleared, so each mistake extends it.
    std::size_t plannedCount() const;
    std::optional<std::size_t> previousIndex() const;
    void show(std::size_t index);
    void open(std::size_t index, practice::Problem shown, bool isMove = true);
    void showSummary();
    void finish();

    SetEntry withWorkOnPage() const;
    void adoptBlanks(const SetEntry& theirs);

    bool load();
    void save();
    void countAnswers();

    PageController& page_;
    SkillBook& book_;
    std::string course_;  // where the student came from
    std::vector<SkillProgress> skills_;
    ProblemSet set_;
    SetAutosave autosave_;
    SetProblems problems_;
    std::size_t counted_ = 0;  // the number of submitted answers that `skills_` includes
    bool wasFinishedElsewhere_ = false;

    // What this window shows. Another window may have changed set_.entries[current_] since.
    std::size_t current_ = 0;
    SetEntry entry_;
    std::optional<practice::Problem> problem_;
    std::shared_ptr<const ShelfLesson> excerpt_;
    // Comes before the first problem of a set about a wrong rule.
    std::shared_ptr<const ShelfLesson> refutation_;
    std::size_t refutationPage_ = 0;
    bool isRestoring_ = false;  // changes to the page are not the student's
    Lifetime lifetime_;
};

}  // namespace lockstep::session
