// SPDX-License-Identifier: GPL-3.0-or-later
#include "explorer/reach/plan_search.h"

#include <algorithm>
#include <utility>

namespace lockstep::reach {
namespace {

using Decision = Decisions::Decision;

// All kinds are equally likely, however many decisions each has.
Decision randomOverride(const std::vector<Decision>& made, Referee& referee) {
    std::vector<std::uint32_t> kinds;
    for (const Decision& decision : made) {
        if (std::find(kinds.begin(), kinds.end(), decision.kind) == kinds.end())
            kinds.push_back(decision.kind);
    }
    const std::uint32_t kind = kinds[referee.random(kinds.size())];
    Decision decision;
    do {
        decision = made[referee.random(made.size())];
    } while (decision.kind != kind);
    decision.taken += 1 + referee.random(decision.options - 1);
    decision.taken %= decision.options;
    return decision;
}

}  // namespace

std::uint32_t Decisions::decide(Decision decision) {
    if (decision.options < 2) return decision.taken;
    for (const Decision& other : overrides) {
        if (other.isSame(decision) && other.taken < decision.options)
            decision.taken = other.taken;
    }
    made.push_back(decision);
    return decision.taken;
}

PlanSearch::PlanSearch(std::vector<Plan> plans, const Attempt& start,
                       Referee& referee)
    : plans_(std::move(plans)),
      start_(start),
      attempt_(start),
      referee_(referee) {}

// Overrides that do no good would otherwise pile up and block good ones.
double PlanSearch::Candidate::cost() const {
    constexpr double overrideCost = 0.1;
    return distance +
           overrideCost * static_cast<double>(decisions.overrides.size());
}

void PlanSearch::evaluate(Candidate& candidate) {
    attempt_ = start_;
    plans_[candidate.plan](attempt_, candidate.decisions);
    candidate.distance = referee_.score(attempt_);
    // Every message takes a step too, whether it is delivered or dropped.
    candidate.length = attempt_.world().messagesSent();
    for (const Attempt::Entry& entry : attempt_.entries())
        if (entry.action.verb != Verb::deliver) ++candidate.length;
    // A plan's own decisions make the most natural story.
    constexpr std::size_t stepsPerOverride = 6;
    candidate.length += stepsPerOverride * candidate.decisions.overrides.size();
    if (std::pair(candidate.distance, candidate.length) <
        std::pair(best_.distance, best_.length))
        best_ = candidate;
}

PlanSearch::Candidate PlanSearch::neighborOf(const Candidate& candidate) {
    Candidate next{candidate.plan, {candidate.decisions.overrides, {}}};
    auto& overrides = next.decisions.overrides;
    do {
        if (plans_.size() > 1 && referee_.random(10) == 0) {
            next.plan = referee_.random(plans_.size());
        } else if (!overrides.empty() && referee_.random(3) == 0) {
            overrides[referee_.random(overrides.size())] = overrides.back();
            overrides.pop_back();
        } else if (!candidate.decisions.made.empty()) {
            const Decision added =
                randomOverride(candidate.decisions.made, referee_);
            std::erase_if(overrides, [&](const Decision& old) {
                return old.isSame(added);
            });
            overrides.push_back(added);
        }
    } while (referee_.random(3) == 0);
    return next;
}

void PlanSearch::shortenBest() {
    constexpr std::size_t maxAttempts = 300;
    constexpr std::size_t maxSteps = 100'000;
    const auto attempts = std::min(maxAttempts, maxSteps / (best_.length + 1));
    for (std::size_t i = 0; i < attempts && referee_.mayContinue(); ++i) {
        Candidate next = neighborOf(best_);
        evaluate(next);
    }
}

std::optional<Attempt> PlanSearch::advance(int attempts) {
    constexpr std::size_t restartInterval = 3000;
    if (best_.distance == 0) best_ = current_ = {};  // the caller rejected it
    for (int i = 0; i < attempts && referee_.mayContinue(); ++i, ++tried_) {
        const std::size_t age = tried_ % restartInterval;
        Candidate next =
            age < plans_.size() ? Candidate{age} : neighborOf(current_);
        evaluate(next);
        if (next.distance == 0) {
            shortenBest();
            return closest();
        }
        if (age == 0 || referee_.accepts(next.cost(), current_.cost()))
            current_ = std::move(next);
    }
    return std::nullopt;
}

Attempt PlanSearch::closest() const {
    Attempt attempt = start_;
    attempt.enableNotes();
    Decisions decisions{best_.decisions.overrides, {}};
    plans_[best_.plan](attempt, decisions);
    return attempt;
}

}  // namespace lockstep::reach
