// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cmath>
#include <optional>
#include <vector>

#include "explorer/reach/planner.h"
#include "explorer/reach/referee.h"

namespace lockstep::reach {

// Local search over the decisions of a topic's plans.
class PlanSearch {
public:
    // Requires at least one plan.
    PlanSearch(std::vector<Plan> plans, const Attempt& start, Referee& referee);

    // Continues the search, and returns a run that reaches the target.
    std::optional<Attempt> advance(int attempts);
    // The closest run so far, with notes.
    Attempt closest() const;

private:
    struct Candidate {
        std::size_t plan = 0;
        Decisions decisions = {};
        double distance = HUGE_VAL;
        std::size_t length = 0;

        double cost() const;
    };

    void evaluate(Candidate& candidate);
    Candidate neighborOf(const Candidate& candidate);
    void shortenBest();

    std::vector<Plan> plans_;
    Attempt start_;
    Attempt attempt_;
    Referee& referee_;
    Candidate current_;
    Candidate best_;
    std::size_t tried_ = 0;
};

}  // namespace lockstep::reach
