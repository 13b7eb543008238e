// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/practice/role_controller.h"

#include <algorithm>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "exercises/checking.h"
#include "session/practice/rule_progress.h"

namespace lockstep::session {

namespace {

std::string countLearnedRules(const std::vector<practice::RuleStatus>& statuses) {
    return text::message(
        "{count} of {rules} learned",
        {{"count", std::count(statuses.begin(), statuses.end(), practice::RuleStatus::correct)},
         {"rules", text::count(statuses.size(), "rule")}});
}

}  // namespace

std::vector<RoleOffer> offerRoles(const LessonShelf& shelf, const ShelfCourse* course) {
    const RuleProgress progress(shelf.progressFolder(), shelf.files());
    std::vector<RoleOffer> offers;
    for (const exercises::Role& role : exercises::allExercises().roles) {
        const auto teaches = [&](const auto& one) { return one->lesson.meta.topic == role.topic; };
        if (!course || std::any_of(course->lessons.begin(), course->lessons.end(), teaches))
            offers.push_back(
                {practice::keyOf(role), role.title, countLearnedRules(progress.statusesOf(role))});
    }
    return offers;
}

const char* describeRuleStatus(practice::RuleStatus status) {
    if (status == practice::RuleStatus::unseen) return "Not asked yet";
    return status == practice::RuleStatus::correct ? "Learned" : "Missed";
}

bool RoleController::start(const std::string& key, std::uint64_t seed) {
    for (const exercises::Role& one : exercises::allExercises().roles) {
        if (practice::keyOf(one) != key) continue;
        const RuleProgress rules(shelf_.progressFolder(), shelf_.files());
        deck_.emplace(one, seed, catalog(), rules.statusesOf(one));
        view_ = {};
        resetScore();
        return askNext();
    }
    return false;
}

bool RoleController::askNext() {
    std::optional<practice::RoundLesson> round = deck_->next();
    if (!round) return false;
    view_ = {view_.number + 1, deck_->statuses()};
    round_ = std::move(round->lesson);
    ask(round_, {0, round->piece}, {});
    return true;
}

std::vector<std::string> RoleController::wrongItems() {
    const lesson::GivenAnswer first = progress().attemptsAt(*progress().attempted().begin()).first;
    const auto& work = roundPage_.task().work();
    std::vector<std::string> ids;
    if (!work || first.state != lesson::AnswerState::wrong) return ids;
    const exercises::Sheet& sheet = *work->sheet;
    const exercises::Check check = exercises::check(sheet, exercises::decode(sheet, first.given));
    for (std::size_t at = 0; at < sheet.items.size(); ++at)
        if (check.verdicts[at] == exercises::Verdict::mistake) ids.push_back(sheet.items[at].id);
    return ids;
}

void RoleController::recordAnswer(bool isRight) {
    const std::size_t rule = deck_->ruleJudgedBy(wrongItems());
    deck_->record(rule, isRight);
    const auto lock = shelf_.lockProgress();
    RuleProgress rules(shelf_.progressFolder(), shelf_.files());
    rules.record(role(), rule, isRight);
    rules.save(shelf_.files());
    saved.notify();
}

RoleView RoleController::view() const {
    RoleView view = view_;
    // Like the score, the rule's status waits until the outcome has played.
    if (score().answered == view.number) view.statuses = deck_->statuses();
    view.progress = countLearnedRules(view.statuses);
    view.score = describeScore();
    return view;
}

}  // namespace lockstep::session
