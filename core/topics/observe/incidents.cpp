// SPDX-License-Identifier: GPL-3.0-or-later
// Tests an alerting rule on ten days of simulated traffic.
#include <algorithm>
#include <array>
#include <map>
#include <vector>

#include "observe/alert.h"

namespace lockstep::observe {
namespace {

using std::chrono::hours;
using std::chrono::minutes;
using std::chrono::seconds;

constexpr Duration tick = evaluationInterval;
constexpr std::uint64_t perTick = 100;  // ten requests a second
constexpr Duration testPeriod = hours(10 * 24);
constexpr std::uint32_t usualErrors = 100;  // parts per million

struct Incident {
    DurationRange lasts;
    std::uint32_t leastErrors = 0;  // parts per million
    std::uint32_t mostErrors = 0;
    bool isWorthPage = false;
};
// Under a 99.9% SLO, each of the first four consumes more than 2% of the error
// budget in an hour or 5% in six hours. The last two never do.
constexpr std::array<Incident, 6> kinds{{
    {{minutes(5), minutes(20)}, 800'000, 1'000'000, true},    // an outage
    {{minutes(30), hours(2)}, 100'000, 300'000, true},        // one server
    {{minutes(30), minutes(60)}, 40'000, 80'000, true},       // a bad release
    {{hours(8), hours(16)}, 8'000, 15'000, true},             // a slow leak
    {{seconds(10), seconds(30)}, 300'000, 1'000'000, false},  // a brief spike
    {{hours(6), hours(12)}, 1'500, 3'000, false},             // a slow burn
}};
// The first days are uneventful, and each remaining day has one incident.
constexpr Duration quietStart =
    testPeriod - hours(24) * static_cast<int>(kinds.size());

// One of them, at some time of its day.
struct Day {
    Incident kind;
    Time from{};
    Time to{};
    std::uint32_t errors = 0;
    std::optional<Time> found;
};

using Days = std::array<Day, kinds.size()>;

Days draw(Random& random) {
    Days days;
    for (std::size_t i = 0; i < days.size(); ++i)
        days[i].kind = kinds[i];
    for (std::size_t i = days.size(); i > 1; --i)
        std::swap(days[i - 1], days[random.below(i)]);
    for (std::size_t i = 0; i < days.size(); ++i) {
        Day& day = days[i];
        const Time begins = quietStart + hours(24) * static_cast<int>(i);
        day.from = begins + random.within({minutes(0), hours(6)});
        day.to = day.from + random.within(day.kind.lasts);
        day.errors = day.kind.leastErrors +
                     static_cast<std::uint32_t>(random.below(
                         day.kind.mostErrors - day.kind.leastErrors + 1));
    }
    return days;
}

std::uint64_t errorsOf(Random& random, std::uint32_t share) {
    std::uint64_t bad = 0;
    for (std::uint64_t i = 0; i < perTick; ++i)
        bad += random.chance(share) ? 1 : 0;
    return bad;
}

// The incident that is going on, or that ended within the last hour.
Day* incidentAt(Days& days, Time now) {
    for (Day& day : days) {
        if (now > day.from && now <= day.to + hours(1)) return &day;
    }
    return nullptr;
}

struct TestTraffic {
    Days days;
    std::vector<std::uint8_t> errors;  // by tick
};

TestTraffic drawTraffic(Random random) {
    TestTraffic traffic{draw(random), {}};
    traffic.errors.reserve(testPeriod / tick);
    for (Time now = tick; now <= testPeriod; now += tick) {
        const Day* today = incidentAt(traffic.days, now);
        const bool isBad = today && now <= today->to;
        traffic.errors.push_back(static_cast<std::uint8_t>(
            errorsOf(random, isBad ? today->errors : usualErrors)));
    }
    return traffic;
}

// Drawing 8.64 million requests is most of a test's cost, and the result does
// not depend on the alert. Seeking and grading use the same few seeds over and
// over, so it is cached. The reference is valid until the next call.
const TestTraffic& trafficFor(Random random) {
    constexpr std::size_t maxCached = 64;  // 86 KB each
    thread_local std::map<std::uint64_t, TestTraffic> cache;
    const auto found = cache.find(random.state());
    if (found != cache.end()) return found->second;
    if (cache.size() == maxCached) cache.clear();
    return cache.emplace(random.state(), drawTraffic(random)).first->second;
}

}  // namespace

// [try-out]
// A page counts as detecting a significant incident if it fires during the
// incident or within an hour after it. Every other page is a false alarm.
Score tryOut(const AlertSettings& settings, bool longOnly, Random random) {
    const TestTraffic& traffic = trafficFor(random);
    Days days = traffic.days;
    SteadyTally tally(perTick);
    Alerts alerts;
    Score score;
    Time now{};
    for (const std::uint8_t errors : traffic.errors) {
        now += tick;
        tally.addInterval(errors);
        const bool fired = alerts.page.firing;
        evaluatePage(alerts, tally, now, settings, longOnly);
        if (fired || !alerts.page.firing) continue;
        Day* today = incidentAt(days, now);
        if (!today || !today->kind.isWorthPage) {
            ++score.falsePages;
        } else if (!today->found) {
            today->found = now;
        }
    }
    for (const Day& day : days) {
        if (!day.kind.isWorthPage) continue;
        ++score.incidents;
        const Duration unseen = day.found.value_or(day.to) - day.from;
        const Duration failing = std::min(unseen, day.to - day.from);
        const std::uint64_t spent =
            static_cast<std::uint64_t>(failing / tick) * day.errors;
        score.spent += static_cast<std::uint32_t>(
            spent * 1'000'000 /
            (static_cast<std::uint64_t>(budgetPeriod / tick) *
             (1'000'000 - settings.objective)));
        if (!day.found) continue;
        ++score.found;
        score.delay += unseen;
    }
    if (score.found > 0) score.delay /= score.found;
    return score;
}
// [try-out]

}  // namespace lockstep::observe
