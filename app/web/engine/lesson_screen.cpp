// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/lesson_screen.h"

#include <utility>
#include "session/library/forfeit.h"
#include "session/task/task_text.h"
#include "web/engine/coursework.h"

namespace lockstep::web {

namespace {

Json taskJson(lesson::PieceKey place) { return {{"page", place.first}, {"piece", place.second}}; }

Json taskListJson(const std::vector<session::MissedTask>& tasks) {
    Json list = Json::array();
    for (const session::MissedTask& task : tasks)
        list.push_back(
            {{"task", taskJson(task.place)}, {"text", task.text}, {"detail", task.detail}});
    return list;
}

}  // namespace

LessonScreen::LessonScreen(Context& shared, std::shared_ptr<const session::ShelfLesson> lesson)
    : LessonPage(shared), shelfLesson_(std::move(lesson)), controller_(page(), shared.shelf) {
    controller_.load(shelfLesson_);
    controller_.saved.subscribe([this] {
        context.hasSaved = true;
        context.lastLesson = shelfLesson_->lesson.meta.id;
    });
    commands["openTask"] = [this](const Json& request) {
        controller_.openTask(lesson::PieceKey(request.at("page"), request.at("piece")));
    };
    commands["showReport"] = [this](const Json&) { controller_.showReport(); };
    commands["redoMistakes"] = [this](const Json&) { controller_.redoMistakes(); };
    commands["lastPage"] = [this](const Json&) { controller_.openLastScreen(); };
    queries["bookmark"] = [this](const Json&) -> Json {
        const session::Bookmark place = page().bookmark();
        return {{"section", place.section},
                {"atTask", place.atTask},
                {"isOnlySection", place.isOnlySection},
                {"attempt", place.attempt},
                {"draft", setUp().draftScript()}};
    };
    queries["reportFile"] = [this](const Json& request) -> Json {
        const lesson::Lesson& played = shelfLesson_->lesson;
        return session::toMarkdown({played.meta, request.at("name"), request.at("date"),
                                    lesson::resultsOf(played, shelfLesson_->outline,
                                                      controller_.progress(), context.catalog)});
    };
}

void LessonScreen::start(const Json& request) {
    if (request.value("atEnd", false)) return controller_.finish();
    const std::size_t number = request.value("page", controller_.progress().page);
    if (const Json place = request.value("bookmark", Json()); place.is_object()) {
        controller_.openPage(number,
                             {place.value("section", 0U), place.value("atTask", false),
                              place.value("isOnlySection", false), place.value("attempt", "")});
        const std::string draft = place.value("draft", "");
        if (!draft.empty()) page().skipAnimation();
        return setUp().restore(draft);
    }
    number == controller_.progress().page ? controller_.resume() : controller_.openPage(number);
}

Json LessonScreen::gradedPageView() {
    Json view = pageView();
    if (!view.contains("question")) return view;
    const std::size_t points =
        session::pointsAtStake(*shelfLesson_, controller_.progress(), page().taskKey());
    if (const auto warning = forfeitWarning(session::RevealingAction::showAnswer, points)) {
        view["question"]["forfeit"] = {{"question", warning->question},
                                       {"details", warning->details},
                                       {"confirmLabel", warning->confirmLabel}};
    }
    return view;
}

Json LessonScreen::unfinishedView() const {
    const lesson::Lesson& played = shelfLesson_->lesson;
    const session::Unfinished left =
        session::describeUnfinished(played, session::openTasks(played, controller_.progress()));
    Json pages = Json::array();
    for (const session::Unfinished::Page& open : left.pages)
        pages.push_back(
            {{"task", taskJson(open.firstTask)}, {"title", open.title}, {"tasks", open.tasks}});
    return {{"summary", left.summary}, {"first", taskJson(left.firstQuestion)}, {"pages", pages}};
}

Json LessonScreen::reportView() const {
    const lesson::Results results = lesson::resultsOf(shelfLesson_->lesson, shelfLesson_->outline,
                                                      controller_.progress(), context.catalog);
    Json report{{"isDone", controller_.progress().done},
                {"takeaways", shelfLesson_->lesson.meta.remember},
                {"score", session::scoreOf(results)},
                {"firstTry", session::firstTryOf(results)},
                {"canRedo", !controller_.mistakes().empty()},
                {"missed", taskListJson(session::missedTasks(results))},
                {"retiredHeading", session::retiredHeading},
                {"retired", taskListJson(session::retiredTasks(results))}};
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
              {"number", controller_.view().page + 1},
              {"pages", shelfLesson_->lesson.pages.size()}};
    if (const session::ShelfCourse* course = courseFor(*shelfLesson_, context)) {
        view["course"] = {{"topic", course->key()},
                          {"name", course->name()},
                          {"hasSummary", !course->course.summary.empty()}};
    }
    using Part = session::LessonView::Part;
    switch (controller_.view().part) {
        case Part::page: view["page"] = gradedPageView(); break;
        case Part::unfinished: view["unfinished"] = unfinishedView(); break;
        case Part::report: view["report"] = reportView(); break;
    }
    return view;
}

}  // namespace lockstep::web
