// SPDX-License-Identifier: GPL-3.0-or-later
// "You are the node": rounds without end, in which the learner makes one node's decisions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "practice/round.h"
#include "session/practice/question_round.h"

namespace lockstep::session {

inline constexpr const char* rolesIntroduction =
    "A message or timeout arrives, and you see only your own state. Decide what to do, and see "
    "what a mistake would cause.";

struct RoleOffer {
    std::string key;  // for RoleController::start()
    std::string title;
    std::string progress;  // "3 of 12 rules learned"
};
// The roles of the topics that a course teaches, or all roles if `course` is null.
std::vector<RoleOffer> offerRoles(const LessonShelf& shelf, const ShelfCourse* course);

const char* describeRuleStatus(practice::RuleStatus status);

struct RoleView {
    std::size_t number = 0;                           // of the current round, from 1
    std::vector<practice::RuleStatus> statuses = {};  // by rule
    std::string progress = {};
    std::string score = {};  // empty before the first answer
};

class RoleController final : public QuestionRound {
public:
    RoleController(PageController& page, const LessonShelf& shelf)
        : QuestionRound(page), roundPage_(page), shelf_(shelf) {}

    // Returns false if there is no such role. The other functions require one.
    bool start(const std::string& key, std::uint64_t seed);
    const exercises::Role& role() const { return deck_->role(); }
    const lesson::Lesson& round() const { return round_; }
    RoleView view() const;

    Notifier<RoleController> saved;

private:
    bool isLastPage() const override { return false; }
    void nextPage() override { askNext(); }
    void recordAnswer(bool isRight) override;
    bool askNext();
    std::vector<std::string> wrongItems();  // the ids of the mistakes in the first answer

    const PageController& roundPage_;
    const LessonShelf& shelf_;
    std::optional<practice::RoundDeck> deck_;
    lesson::Lesson round_;
    RoleView view_;  // at the start of the round
};

}  // namespace lockstep::session
