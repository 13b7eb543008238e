// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the rounds of "You are the node" into lessons.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "exercises/registry.h"
#include "lesson/lesson.h"

namespace lockstep::practice {

struct RoundLesson {
    // One page with a `fill` question, which the rule explains, and its
    // outcome. It is on no shelf.
    lesson::Lesson lesson;
    std::size_t piece = 0;  // the question's index in pages[0].pieces
    std::string text;       // the lesson as a file
    // By item id, the index of the rule that decides it, unless that is the
    // round's own rule.
    std::map<std::string, std::size_t> otherRules = {};
};

// Identifies a role in links and saved progress: "paxos/acceptor".
std::string keyOf(const exercises::Role& role);

// A new round about one of the role's rules. Nothing if many draws fail.
std::optional<RoundLesson> makeRound(const exercises::Role& role,
                                     std::size_t rule, Random& random,
                                     const Catalog& catalog);

enum class RuleStatus : std::uint8_t { missed, unseen, correct };

// Rounds without end. Each pass asks every rule once, starting with those that
// were missed. A rule that is missed also returns a few rounds later.
class RoundDeck {
public:
    // The catalog must outlive the deck. `statuses` are by rule.
    RoundDeck(exercises::Role role, std::uint64_t seed, const Catalog& catalog,
              std::vector<RuleStatus> statuses = {});

    // Nothing if no rule yields a round.
    std::optional<RoundLesson> next();
    // These three require a current round.
    std::size_t rule() const { return current_.rule; }
    // The rule that an answer with these wrong items counts for or against.
    std::size_t ruleJudgedBy(const std::vector<std::string>& wrongItems) const;
    void record(std::size_t rule, bool isCorrect);

    const exercises::Role& role() const { return role_; }
    const std::vector<RuleStatus>& statuses() const { return statuses_; }

private:
    struct Card {
        std::size_t rule = SIZE_MAX;
        bool isRetry = false;
    };

    void startPass();

    exercises::Role role_;
    const Catalog* catalog_;
    Random random_;
    std::vector<RuleStatus> statuses_;
    std::vector<Card> cards_;
    Card current_;
    std::map<std::string, std::size_t> otherRules_;  // of the current round
};

}  // namespace lockstep::practice
