// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/review_screen.h"

#include <utility>

#include "web/engine/coursework.h"

namespace lockstep::web {

ReviewScreen::ReviewScreen(Context& shared, bool isPractice)
    : LessonPage(shared),
      schedule_(shared.shelf),
      controller_(page(), schedule_, [&shared] { return shared.today; }) {
    schedule_.saved.subscribe([this] { context.hasSaved = true; });
    commands.on<request::Practice>([this] { controller_.start(true); });
    // The page formats the date, in the learner's own calendar.
    queries.on<request::ReviewEnd>([this](const auto& request) {
        return session::describeEnd(controller_.score().correct, controller_.view().count,
                                    request.nextDate);
    });
    controller_.start(isPractice);
}

msg::ViewUpdate ReviewScreen::view() {
    const session::ReviewView review = controller_.view();
    msg::ReviewView view{.number = review.number, .count = review.count};
    if (review.hasEnded) {
        view.end = {.nextDay = review.nextDay, .canPractice = review.canPractice};
        return view;
    }
    view.page = pageView();
    view.page->heading = review.heading.title;
    view.page->origin = review.heading.detail;
    return view;
}

PracticeScreen::PracticeScreen(Context& shared, std::string key)
    : LessonPage(shared), key_(std::move(key)), controller_(page(), shared.shelf) {
    commands.on<request::IncludeUnopened>(
        [this](const auto& request) { controller_.setIncludesUnopened(request.isIncluded); });
    controller_.advanced.subscribe([this] {
        if (controller_.view().hasEnded)
            context.tell("There are no other practice questions in this course.");
    });
}

bool PracticeScreen::start(std::uint64_t seed) {
    return controller_.start(practiceQuestions(key_, context), context.shelf.findCourse(key_),
                             seed);
}

msg::ViewUpdate PracticeScreen::view() {
    msg::PracticeView view{.page = pageView()};
    const session::PracticeView shown = controller_.view();
    view.tally = shown.score;
    if (shown.hasUnopened) view.includesUnopened = shown.includesUnopened;
    view.page.heading = shown.title;
    view.page.origin = shown.relatedLesson;
    if (const session::ShelfCourse* course = context.shelf.findCourse(key_))
        view.course = {.topic = key_, .name = course->name()};
    return view;
}

RoleScreen::RoleScreen(Context& shared) : LessonPage(shared), controller_(page(), shared.shelf) {
    controller_.saved.subscribe([this] { context.hasSaved = true; });
}

msg::ViewUpdate RoleScreen::view() {
    msg::RoleView view{.page = pageView()};
    const exercises::Role& role = controller_.role();
    const session::RoleView shown = controller_.view();
    view.title = role.title;
    view.tally = shown.score;
    view.progress = shown.progress;
    const std::string course = lesson::courseOf(role.topic);
    view.course = {.topic = course, .name = context.shelf.findCourse(course)->name()};
    for (std::size_t at = 0; at < role.rules.size(); ++at) {
        view.rules.push_back({.title = role.rules[at].title,
                              .lesson = role.rules[at].lesson,
                              .status = static_cast<msg::RuleStatus>(shown.statuses[at]),
                              .tag = session::describeRuleStatus(shown.statuses[at])});
    }
    return view;
}

}  // namespace lockstep::web
