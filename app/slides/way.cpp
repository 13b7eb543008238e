// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/way.h"

#include <algorithm>

#include "lesson/stopwatch.h"
#include "session/playback.h"

namespace lockstep::slides {
namespace {

// Shorter passages are not seen: the next one comes in their place.
constexpr double shortest = 1.0 / 30;

double secondsOf(Duration time) { return static_cast<double>(time.count()) / 1e6; }

// As long as the clock takes at this speed.
void paceBySpeed(Timeline& run, std::vector<Passage>& way, double speed) {
    for (Passage& passage : way) {
        passage.seconds = secondsOf(passage.until - passage.at.time) / speed;
        if (passage.seconds <= session::longestWait) continue;
        lesson::moveTo(run, passage.at);
        if (!session::anythingInFlight(run.world())) passage.seconds = session::longestWait;
    }
}

// Evenly by the clock; where no time passes, step by step. A few steps by hand before the clock
// goes on are seen as well.
void paceAsOnAWall(std::vector<Passage>& way) {
    constexpr std::ptrdiff_t fewSteps = 3;
    const Duration all = way.back().until - way.front().at.time;
    const bool timePasses = all > Duration{};
    const double seconds = lesson::secondsToShow(way.size(), timePasses);
    if (!timePasses) {
        for (Passage& passage : way)
            passage.seconds = seconds / static_cast<double>(way.size());
        return;
    }
    const auto isByHand = [](const Passage& one) { return one.until == one.at.time; };
    const bool areFew = std::count_if(way.begin(), way.end(), isByHand) <= fewSteps;
    for (Passage& passage : way)
        passage.seconds =
            isByHand(passage) && areFew
                ? lesson::secondsToShow(1, false)
                : seconds * secondsOf(passage.until - passage.at.time) / secondsOf(all);
}

}  // namespace

std::vector<Passage> wayBetween(const Slide& from, const Slide& to, std::optional<double> speed) {
    std::vector<Passage> way{{from.at, from.at.time, 0}};
    const bool leadsThere =
        from.run == to.run && to.hasDiagram() && from.at.branch == to.at.branch && from.at < to.at;
    if (!leadsThere) return way;
    Timeline& run = *to.run;
    lesson::moveTo(run, to.at);
    for (Step step = from.at.step + 1; step <= to.at.step; ++step) {
        const Time time = run.timeAt(step);
        way.back().until = std::max(time, way.back().at.time);
        way.push_back({{to.at.branch, step, time}, time, 0});
    }
    way.back().until = std::max(to.at.time, way.back().at.time);
    // The last step is the next slide's, unless time passes after it.
    if (way.size() > 1 && way.back().until == way.back().at.time) way.pop_back();
    if (speed)
        paceBySpeed(run, way, *speed);
    else
        paceAsOnAWall(way);

    std::vector<Passage> seen{way.front()};
    for (std::size_t i = 1; i < way.size(); ++i) {
        if (seen.size() > 1 && seen.back().seconds < shortest) {
            const double before = seen.back().seconds;
            seen.back() = way[i];
            seen.back().seconds += before;
        } else {
            seen.push_back(way[i]);
        }
    }
    return seen;
}

}  // namespace lockstep::slides
