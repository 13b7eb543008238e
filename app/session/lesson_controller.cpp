// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/lesson_controller.h"

#include <algorithm>
#include <string>
#include <utility>

#include "session/lesson_status.h"

namespace lockstep::session {

// Progress that could not be saved earlier gets a last chance.
LessonController::~LessonController() {
    if (view_.lesson && progress() != saved_) shelf_.keep(*view_.lesson, saved_, progress());
}

void LessonController::load(std::shared_ptr<const ShelfLesson> lesson) {
    saveProgress();
    view_.lesson = std::move(lesson);
    progress() = saved_ = shelf_.progressOf(*view_.lesson);
    newVersion_.reset();
    isOutdated_ = false;
}

void LessonController::saveProgress() {
    if (!view_.lesson) return;
    const std::string error = shelf_.keep(*view_.lesson, saved_, progress());
    if (!error.empty() && !std::exchange(hasReportedSaveError_, true))
        page_.simulation().run.tell(error);
    saved.notify();
}

void LessonController::show(LessonView::Part part) {
    view_.part = part;
    changed.notify();
}

void LessonController::resume() {
    openPage(progress().page, {sectionToResume(view_.lesson->lesson, progress())});
}

void LessonController::openPage(std::size_t page, const Bookmark& place) {
    view_.page = progress().page = page;
    progress().furthest = std::max(progress().furthest, page);
    show(LessonView::Part::page);
    page_.open(*this, view_.lesson, page, place);
}

void LessonController::openEndOfPage(std::size_t page) {
    openPage(page, {sectionsOf(view_.lesson->lesson.pages[page]).size() - 1, true});
}

void LessonController::openTask(lesson::PieceKey task) {
    const auto [page, piece] = task;
    if (page >= view_.lesson->lesson.pages.size()) return;
    progress().reopen(task);
    openPage(page, {sectionOfPiece(view_.lesson->lesson.pages[page], piece), false, true});
}

void LessonController::nextPage() {
    page_.isOnlySection() || isLastPage() ? finish() : openPage(view_.page + 1);
}

void LessonController::finish() {
    page_.skipAnimation();
    page_.simulation().playback.pause();
    updateCompletion(view_.lesson->lesson, progress());
    if (progress().done) progress().page = 0;
    saveProgress();
    show(progress().done ? LessonView::Part::report : LessonView::Part::unfinished);
}

void LessonController::reload(std::shared_ptr<const ShelfLesson> lesson) {
    newVersion_ = std::move(lesson);
    applyUpdates();
}

// An outdated page would ask the imported questions again and replace their answers.
void LessonController::reloadProgress() {
    if (view_.lesson && shelf_.progressOf(*view_.lesson) != saved_) isOutdated_ = true;
    applyUpdates();
}

void LessonController::applyUpdates() {
    // A page whose scenario has errors has no run of its own to return to.
    if (newVersion_ && (page_.isHere() || !page_.screens())) return showNewVersion();
    if (!isOutdated_ || !page_.isHere()) return;
    load(view_.lesson);
    resume();
}

void LessonController::showNewVersion() {
    const Bookmark place = page_.bookmark();
    const bool wasAtEnd = view_.part != LessonView::Part::page;
    const std::size_t page = lesson::findCounterparts(view_.lesson->outline, newVersion_->outline)
                                 .pageFor(view_.page, newVersion_->lesson.pages.size());
    load(newVersion_);
    openPage(page, {place.section, place.atTask});
    if (wasAtEnd) finish();
}

}  // namespace lockstep::session
