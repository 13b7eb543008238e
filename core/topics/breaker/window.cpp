// SPDX-License-Identifier: GPL-3.0-or-later
// The sliding window of recent outcomes that a breaker judges.
#include <algorithm>

#include "breaker/breaker.h"

namespace lockstep::breaker {

// The index of the first outcome that still counts. An outcome leaves a window
// of ten seconds exactly ten seconds after it was recorded.
std::size_t Window::firstOf(const Rules& rules, Time now) const {
    if (rules.trip == Trip::timeWindow) {
        const Time since = now - Duration(rules.amount);
        const auto first = std::find_if(
            outcomes_.begin() + start_, outcomes_.end(),
            [&](const Outcome& outcome) { return outcome.at > since; });
        return static_cast<std::size_t>(first - outcomes_.begin());
    }
    const auto most = static_cast<std::size_t>(rules.amount);
    return current().size() > most ? outcomes_.size() - most : start_;
}

void Window::add(const Outcome& outcome, const Rules& rules) {
    outcomes_.push_back(outcome);
    total_.add(outcome);
    total_ = tally(rules, outcome.at);
    start_ = firstOf(rules, outcome.at);
    if (start_ < outcomes_.size() / 8) return;
    outcomes_.erase(outcomes_.begin(), outcomes_.begin() + start_);
    start_ = 0;
}

Tally Window::tally(const Rules& rules, Time now) const {
    Tally rest = total_;
    const std::size_t first = firstOf(rules, now);
    for (std::size_t i = start_; i < first; ++i)
        rest.remove(outcomes_[i]);
    return rest;
}

bool Window::operator==(const Window& other) const {
    const auto ours = current();
    const auto theirs = other.current();
    return std::equal(ours.begin(), ours.end(), theirs.begin(), theirs.end());
}

}  // namespace lockstep::breaker
