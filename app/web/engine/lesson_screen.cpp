// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/lesson_screen.h"

#include <algorithm>

#include "web/engine/coursework.h"

namespace lockstep::web {

namespace {

Json taskJson(lesson::PieceKey place) { return {{"page", place.first}, {"piece", place.second}}; }

}  // namespace

LessonScreen::LessonScreen(Context& shared, std::shared_ptr<const session::ShelfLesson> lesson)
    : LessonPage(shared),
      shelfLesson_(std::move(lesson)),
      saved_(shared.shelf.progressOf(*shelfLesson_)) {
    progress = saved_;
    commands["openTask"] = [this](const Json& request) {
        const lesson::PieceKey place(request.at("page"), request.at("piece"));
        progress.reopen(place);
        openPage(place.first,
                 session::sectionOfPiece(shelfLesson_->lesson.pages.at(place.first), place.second),
                 true);
    };
    commands["showReport"] = [this](const Json&) { part_ = Part::report; };
    commands["lastPage"] = [this](const Json&) {
        openEndOfPage(shelfLesson_->lesson.pages.size() - 1);
    };
    queries["reportFile"] = [this](const Json& request) -> Json {
        const lesson::Lesson& played = shelfLesson_->lesson;
        return session::toMarkdown({played.meta, request.at("name"), request.at("date"),
                                    lesson::resultsOf(played, progress, context.catalog)});
    };
}

void LessonScreen::start(std::optional<std::size_t> page) {
    const bool resumes = page.value_or(progress.page) == progress.page;
    openPage(page.value_or(progress.page),
             resumes ? session::sectionToResume(shelfLesson_->lesson, progress) : 0);
}

void LessonScreen::openPage(std::size_t page, std::size_t section, bool isOnlySection,
                            bool atTask) {
    part_ = Part::page;
    current_ = progress.page = page;
    progress.furthest = std::max(progress.furthest, page);
    const bool isLast = !isOnlySection && page + 1 == shelfLesson_->lesson.pages.size();
    open(shelfLesson_, page, {section, isOnlySection, page > 0, isLast, atTask});
}

void LessonScreen::openEndOfPage(std::size_t page) {
    openPage(page, session::sectionsOf(shelfLesson_->lesson.pages[page]).size() - 1, false, true);
}

void LessonScreen::onProgress() {
    context.tell(context.shelf.keep(*shelfLesson_, saved_, progress));
    context.hasSaved = true;
    context.lastLesson = shelfLesson_->lesson.meta.id;
}

void LessonScreen::onFinished() {
    const bool isEnd = entry().isOnlySection || current_ + 1 == shelfLesson_->lesson.pages.size();
    isEnd ? finish() : openPage(current_ + 1, 0);
}

void LessonScreen::onPrevious() {
    if (current_ > 0) openEndOfPage(current_ - 1);
}

void LessonScreen::finish() {
    stop();
    session::updateCompletion(shelfLesson_->lesson, progress);
    if (progress.done) progress.page = 0;
    onProgress();
    part_ = progress.done ? Part::report : Part::unfinished;
}

Json LessonScreen::unfinishedView() const {
    const lesson::Lesson& played = shelfLesson_->lesson;
    const session::Unfinished left =
        session::describeUnfinished(played, session::openTasks(played, progress));
    Json pages = Json::array();
    for (const session::Unfinished::Page& page : left.pages)
        pages.push_back(
            {{"task", taskJson(page.firstTask)}, {"title", page.title}, {"tasks", page.tasks}});
    return {{"summary", left.summary}, {"first", taskJson(left.firstQuestion)}, {"pages", pages}};
}

Json LessonScreen::reportView() const {
    const lesson::Results results =
        lesson::resultsOf(shelfLesson_->lesson, progress, context.catalog);
    Json missed = Json::array();
    for (const session::MissedTask& task : session::missedTasks(results))
        missed.push_back(
            {{"task", taskJson(task.place)}, {"text", task.text}, {"detail", task.detail}});
    Json report{{"isDone", progress.done},
                {"takeaways", shelfLesson_->lesson.meta.remember},
                {"score", session::scoreOf(results)},
                {"firstTry", session::firstTryOf(results)},
                {"missed", missed}};
    const session::ShelfCourse* course = courseFor(*shelfLesson_, context);
    if (const session::ShelfLesson* next =
            context.shelf.lessonAfter(*shelfLesson_, course ? course->key() : std::string()))
        report["next"] = {{"id", next->lesson.meta.id}, {"title", next->lesson.meta.title}};
    return report;
}

Json LessonScreen::view() {
    const lesson::Meta& meta = shelfLesson_->lesson.meta;
    Json view{{"kind", "lesson"},
              {"id", meta.id},
              {"title", meta.title},
              {"number", current_ + 1},
              {"pages", shelfLesson_->lesson.pages.size()}};
    if (const session::ShelfCourse* course = courseFor(*shelfLesson_, context)) {
        view["course"] = {{"topic", course->key()},
                          {"name", course->name()},
                          {"hasSummary", !course->course.summary.empty()}};
    }
    switch (part_) {
        case Part::page: view["page"] = pageView(); break;
        case Part::unfinished: view["unfinished"] = unfinishedView(); break;
        case Part::report: view["report"] = reportView(); break;
    }
    return view;
}

}  // namespace lockstep::web
