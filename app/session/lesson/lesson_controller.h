// SPDX-License-Identifier: GPL-3.0-or-later
// A whole lesson: its pages in order, saved progress, and the report at the end.
#pragma once

#include <memory>
#include <set>

#include "session/lesson/page_controller.h"

namespace lockstep::session {

struct LessonView {
    enum class Part { page, unfinished, report };

    std::shared_ptr<const ShelfLesson> lesson;  // null until one is loaded
    Part part = Part::page;
    std::size_t page = 0;  // from 0
};

class LessonController final : public PageOwner {
public:
    LessonController(PageController& page, const LessonShelf& shelf) : page_(page), shelf_(shelf) {}

    const LessonView& view() const { return view_; }

    // Loads a lesson's progress. Follow it with resume(), openPage() or finish().
    void load(std::shared_ptr<const ShelfLesson> lesson);
    // Continues where the learner left off.
    void resume();
    void openPage(std::size_t page, const Bookmark& place = {});
    void openLastScreen() { openEndOfPage(view_.lesson->lesson.pages.size() - 1); }
    // Asks one question again, or offers one goal, and then returns to the end of the lesson.
    void openTask(lesson::PieceKey task);
    // The questions that the learner missed and has not answered correctly since.
    std::set<lesson::PieceKey> mistakes() const;
    // Asks them again, one after another. First attempts, and so the grade, do not change.
    void redoMistakes();
    // Shows the report, or what is left to do.
    void finish();
    void showReport() { show(LessonView::Part::report); }

    // These take a new version of the lesson, or progress that was imported. A learner who is
    // working on another run is not interrupted: call applyUpdates() after they return.
    void reload(std::shared_ptr<const ShelfLesson> lesson);
    void reloadProgress();
    void applyUpdates();

    void saveProgress() override;

    Notifier<LessonController> changed;  // for a page, just before it opens
    Notifier<LessonController> saved;

private:
    bool isLastPage() const override { return view_.page + 1 == view_.lesson->lesson.pages.size(); }
    void nextPage() override;
    bool hasPreviousPage() const override { return view_.page > 0; }
    void previousPage() override { openEndOfPage(view_.page - 1); }
    std::uint64_t choiceSeed() const override { return shelf_.choiceSeed(); }
    TaskDrafts drafts() const override { return {shelf_, view_.lesson->lesson.meta.id}; }
    void openQueuedTask();
    void openEndOfPage(std::size_t page);
    void show(LessonView::Part part);
    void showNewVersion();

    PageController& page_;
    const LessonShelf& shelf_;
    LessonView view_;
    std::shared_ptr<const ShelfLesson> newVersion_;
    lesson::Progress saved_;
    std::set<lesson::PieceKey> queue_;   // to ask again; the first is on screen
    std::set<lesson::PieceKey> redone_;  // in one attempt, since the lesson was loaded
    std::size_t attemptsBeforeRedo_ = 0;
    bool isOutdated_ = false;  // the page was opened before an import changed its progress
};

}  // namespace lockstep::session
