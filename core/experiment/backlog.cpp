// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/backlog.h"

#include <cmath>

#include "experiment/statistics.h"

namespace lockstep::experiment {
namespace {

constexpr std::size_t maxSamples = 32;
constexpr std::size_t minSamples = 8;
constexpr double minShare = 0.15;  // of the queue, for a rise to matter

// The rise must matter, and must not have leveled off.
bool keepsRising(const Backlog& backlog, double minRequests) {
    const double rise = backlog.fourth - backlog.second;
    return rise >= minRequests && rise >= minShare * backlog.fourth &&
           backlog.fourth - backlog.third >= minShare * rise;
}

}  // namespace

bool growsOnAverage(const std::vector<Backlog>& runs) {
    // A chart has many points, which chance should not mark.
    constexpr std::size_t typicalPoints = 10;
    if (runs.size() < 2) return false;
    const auto count = static_cast<double>(runs.size());
    Backlog mean;
    std::vector<double> rises;
    for (const Backlog& run : runs) {
        mean.second += run.second / count;
        mean.third += run.third / count;
        mean.fourth += run.fourth / count;
        rises.push_back(run.fourth - run.first);
    }
    return keepsRising(mean, 2) &&
           Estimator(Statistic::mean, runs.size(), typicalPoints)
                   .center({rises, Statistic::mean})
                   .low > 0;
}

BacklogTracker::BacklogTracker(const std::vector<Measure>& measures) {
    for (const Measure& measure : measures)
        if (measure.role == Measure::Role::open) open_.emplace(measure.source);
}

void BacklogTracker::addSample(const Timeline& run) {
    sinceSample_ = 0;
    samples_.push_back(openIn(run.world()));
    if (samples_.size() < maxSamples) return;
    for (std::size_t i = 0; i < maxSamples / 2; ++i)
        samples_[i] = samples_[2 * i + 1];
    samples_.resize(maxSamples / 2);
    stride_ *= 2;
}

double BacklogTracker::openIn(const AnyWorld& world) const {
    double open = 0;
    world.visitFacts(*open_,
                     [&](std::string_view /*name*/, const Value& value) {
                         open = Reading{value.text()}.number().value_or(0);
                     });
    return open;
}

// Continues a copy of the run to several times its length. The queue must have
// doubled at each of the last two lengths.
bool BacklogTracker::doublesLater(const Timeline& end, double level) const {
    constexpr int extraLengths = 5;
    const auto world = end.world().clone();
    for (int length = 1; length <= extraLengths; ++length) {
        for (Step step = 0; step < end.step(); ++step) {
            const auto due = world->next();
            if (!due) return false;
            world->setNow(due->time);
            world->play(due->action, nullptr);
        }
        if (openIn(*world) <
            (length + 1 < extraLengths ? level / 2 : 2 * level))
            return false;
    }
    return true;
}

Backlog BacklogTracker::backlog(const Timeline& end) const {
    constexpr Step shortRun = 20'000;
    constexpr double minRequests = 4;
    constexpr double minDeviations = 1.75;
    const bool isStuck =
        open_ && !end.world().next() && openIn(end.world()) > 0;
    if (samples_.size() < minSamples) return {.isStuck = isStuck};
    const auto quarter = [this](std::ptrdiff_t index) {
        const std::ptrdiff_t size = std::ssize(samples_);
        return centerOf({samples_.begin() + size * index / 4,
                         samples_.begin() + size * (index + 1) / 4},
                        Statistic::mean);
    };
    Backlog result{quarter(0), quarter(1), quarter(2), quarter(3)};
    result.isStuck = isStuck;
    // The rise must also exceed that of a random walk with the same steps.
    const double rise = samples_.back() - samples_.front();
    const double drift = rise / static_cast<double>(samples_.size() - 1);
    double variance = 0;
    for (std::size_t i = 1; i < samples_.size(); ++i)
        variance += std::pow(samples_[i] - samples_[i - 1] - drift, 2);
    result.isGrowing = keepsRising(result, minRequests) &&
                       rise > minDeviations * std::sqrt(variance);
    // A short run cannot tell a slight overload from chance, but its future
    // can.
    const double late = (result.third + result.fourth) / 2;
    if (!result.isGrowing && end.step() <= shortRun && late >= minRequests &&
        late > (1 + minShare) * result.first)
        result.isGrowing = doublesLater(end, late);
    return result;
}

}  // namespace lockstep::experiment
