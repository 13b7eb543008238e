// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/alert.h"

#include <algorithm>
#include <cmath>

namespace lockstep::observe {
namespace {

using std::chrono::hours;

// A ticket is for 10% of the budget.
constexpr BurnRule ticketRules[] = {{hours(72), hours(6), 10}};

constexpr std::uint64_t million = 1'000'000;

void set(Alert& alert, bool firing, Time now) {
    if (firing && !alert.fired) alert.fired = now;
    alert.firing = firing;
}

Burn burnOf(const Count& count, const AlertSettings& settings) {
    return {count.bad * million, count.all * (million - settings.objective)};
}

// Like a ratio of two Prometheus rates, a window that reaches back before the
// start of the run uses the requests that it does contain.
bool isAbove(const auto& tally, Time now, Duration window, std::uint64_t tenths,
             const AlertSettings& settings) {
    return burnOf(tally.since(now - window), settings).isAbove(tenths);
}

// [burn-rate]
template <std::size_t Size>
bool burns(const BurnRule (&rules)[Size], const auto& tally, Time now,
           const AlertSettings& settings, bool longOnly) {
    for (const BurnRule& rule : rules) {
        const bool matters =
            isAbove(tally, now, rule.longWindow, rule.tenths, settings);
        const bool goesOn = longOnly || isAbove(tally, now, rule.shortWindow,
                                                rule.tenths, settings);
        if (matters && goesOn) return true;
    }
    return false;
}
// [burn-rate]

// [threshold]
bool isOverThreshold(Alerts& alerts, const auto& tally, Time now,
                     const AlertSettings& settings) {
    const Count count = tally.since(now - settings.window);
    const bool above = count.bad * million > count.all * settings.threshold;
    if (!above) {
        alerts.aboveSince.reset();
        return false;
    }
    if (!alerts.aboveSince) alerts.aboveSince = now;
    return now - *alerts.aboveSince >= settings.hold;
}
// [threshold]

bool shouldPage(Alerts& alerts, const auto& tally, Time now,
                const AlertSettings& settings, bool longOnly) {
    if (settings.rule == AlertRule::threshold)
        return isOverThreshold(alerts, tally, now, settings);
    alerts.aboveSince.reset();
    return burns(pageRules, tally, now, settings, longOnly);
}

}  // namespace

void Tally::add(Time now, std::uint64_t all, std::uint64_t bad) {
    const Count last = total();
    const Count next{now, last.all + all, last.bad + bad};
    // A tenth of a second is fine enough for windows of minutes.
    constexpr std::int64_t tenth = 100'000;
    const bool same =
        !counts_.empty() && last.by.count() / tenth == now.count() / tenth;
    if (same) {
        counts_.set(counts_.size() - 1, next);
    } else {
        counts_.pushBack(next);
    }
}

Count Tally::since(Time from) const {
    std::size_t low = 0;
    std::size_t high = counts_.size();
    while (low < high) {
        const std::size_t middle = (low + high) / 2;
        if (counts_[middle].by <= from) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    const Count before = low == 0 ? Count{} : counts_[low - 1];
    const Count now = total();
    return {now.by, now.all - before.all, now.bad - before.bad};
}

Count SteadyTally::since(Time from) const {
    const auto size = static_cast<std::int64_t>(bad_.size()) - 1;
    const std::int64_t before =
        std::clamp<std::int64_t>(from / evaluationInterval, 0, size);
    return {evaluationInterval * size,
            static_cast<std::uint64_t>(size - before) * perInterval_,
            bad_.back() - bad_[static_cast<std::size_t>(before)]};
}

Burn burnOf(const Tally& tally, Time now, Duration window,
            const AlertSettings& settings) {
    return burnOf(tally.since(now - window), settings);
}

// [budget]
// The fraction consumed is the average burn rate so far, multiplied by the
// fraction of the 30 days that has elapsed.
std::uint32_t budgetLeft(const Tally& tally, Time now,
                         const AlertSettings& settings) {
    const Count total = tally.total();
    if (total.bad == 0) return million;
    const double burn = static_cast<double>(total.bad * million) /
                        static_cast<double>(std::max<std::uint64_t>(
                            1, total.all * (million - settings.objective)));
    const double spent = burn * static_cast<double>(now.count()) /
                         static_cast<double>(budgetPeriod.count());
    if (spent >= 1) return 0;
    return static_cast<std::uint32_t>(std::llround((1 - spent) * million));
}
// [budget]

void evaluate(Alerts& alerts, const Tally& tally, Time now,
              const AlertSettings& settings, bool longOnly) {
    if (now < firstEvaluation) return;
    set(alerts.page, shouldPage(alerts, tally, now, settings, longOnly), now);
    const bool opensTicket = settings.rule == AlertRule::burnRate &&
                             burns(ticketRules, tally, now, settings, longOnly);
    set(alerts.ticket, opensTicket, now);
}

void evaluatePage(Alerts& alerts, const SteadyTally& tally, Time now,
                  const AlertSettings& settings, bool longOnly) {
    if (now < firstEvaluation) return;
    set(alerts.page, shouldPage(alerts, tally, now, settings, longOnly), now);
}

}  // namespace lockstep::observe
