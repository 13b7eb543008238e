// SPDX-License-Identifier: GPL-3.0-or-later
#include "explorer/reach/referee.h"

#include <utility>

#include "base/message.h"
#include "base/text.h"

namespace lockstep::reach {

Referee::Referee(const Target& target, const Limits& limits, Progress progress)
    : target_(target),
      limits_(limits),
      progress_(std::move(progress)),
      random_(limits.seed) {}

// Reading facts takes longer than playing a run, and many runs repeat.
double Referee::score(const Attempt& attempt) {
    constexpr std::size_t maxRecent = 20'000;
    ++states_;
    if (recentScores_.size() == maxRecent) recentScores_.clear();
    const auto [known, isNew] = recentScores_.try_emplace(attempt.hash());
    if (isNew) known->second = target_.distance(attempt);
    return known->second;
}

bool Referee::mayContinue() {
    constexpr double reportInterval = 0.2;
    if (stop_ != Stop::none) return false;
    const double now = seconds();
    if (now >= static_cast<double>(limits_.seconds)) stop_ = Stop::seconds;
    if (states_ >= limits_.states) stop_ = Stop::states;
    if (memory_ >> 20 >= limits_.megabytes) stop_ = Stop::memory;
    if (progress_ && now >= nextReport_) {
        nextReport_ = now + reportInterval;
        const std::string line =
            text::message("Checked {count} {states} ({elapsed} of {limit} s)",
                          {{"count", text::grouped(states_)},
                           {"states", text::noun(states_, "state")},
                           {"elapsed", static_cast<int>(now)},
                           {"limit", limits_.seconds}});
        if (!progress_(line)) stop_ = Stop::canceled;
    }
    return stop_ == Stop::none;
}

std::uint32_t Referee::random(std::size_t count) {
    return static_cast<std::uint32_t>(random_.below(count));
}

bool Referee::accepts(double neighbor, double current) {
    // Each further step uphill is half as likely as the one before.
    constexpr double step = 0.3;
    while (neighbor > current && random(2) == 0)
        current += step;
    return neighbor <= current;
}

double Referee::seconds() const {
    return std::chrono::duration<double>(Clock::now() - began_).count();
}

}  // namespace lockstep::reach
