// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/motion.h"

#include <algorithm>

#include "kernel/step_trace.h"

namespace lockstep::session {
namespace {

double travelOf(const std::vector<Beat>& beats) {
    double seconds = 0;
    for (const Beat& beat : beats)
        seconds += beat.travel;
    return seconds;
}

// `slowStep` is animated slowly, and so are the steps of the followed token.
std::vector<Beat> traceBeats(const Timeline& timeline, Step first, Time start, const Cue& to,
                             const Pace& pace, Step slowStep) {
    constexpr double longestWait = 1.6;     // while no message is in flight
    constexpr double secondsByHand = 0.35;  // such steps take no time, but must be told apart
    double landing = 0;
    std::vector<Beat> beats{{first, start, std::max(start, to.time)}};
    StepTrace trace(timeline, first);
    while (trace.last() < to.step && trace.extend()) {
        const TracedStep& step = trace.steps().back();
        beats.back().until = std::max(beats.back().time, step.time);
        if (!step.isByClock && beats.size() > 1 && step.time == beats.back().time)
            beats.back().travel = secondsByHand;
        beats.push_back({step.step, step.time, std::max(step.time, to.time)});
        if (!pace.timeStep || pace.kind != Pace::Kind::guided) continue;
        const figures::StepTiming timing = pace.timeStep(step.events, trace.world());
        if (step.step == slowStep || (!timing.token.empty() && timing.token == pace.followed))
            beats.back().motion = timing.slow;
        landing = std::max(landing, timing.fast);
    }
    beats.back().landing = std::max(0.0, landing - beats.back().motion);
    std::vector<int> departures(beats.size() + 1);  // minus arrivals
    for (const auto& [id, trip] : trace.trips()) {
        ++departures[std::max(trip.sentAt, first) - first];
        --departures[trip.endedAt > 0 ? std::max(trip.endedAt, first) - first : beats.size()];
    }
    int inFlight = 0;
    for (Beat& beat : beats) {
        inFlight += departures[beat.step - first];
        const double seconds =
            std::chrono::duration<double>(beat.until - beat.time).count() / pace.speed;
        beat.travel += inFlight > 0 ? seconds : std::min(seconds, longestWait);
    }
    return beats;
}

}  // namespace

std::vector<Beat> evenBeats(const Timeline& timeline, Step step, Time time, const Cue& to,
                            const Pace& pace) {
    return traceBeats(timeline, step, time, to, pace, 0);
}

std::vector<Beat> guidedBeats(const Timeline& timeline, Step step, Time time, const Cue& to,
                              const Pace& pace) {
    // A situation is about the traffic as a whole, not about the request that began it.
    const bool isAboutOneStep =
        !to.situation && to.source != Cue::Source::answer && to.options.condition.empty();
    std::vector<Beat> beats =
        traceBeats(timeline, step, time, to, pace, isAboutOneStep ? to.eventStep : 0);
    const double travel = travelOf(beats);
    const double slow = secondsOf(beats) - travel;
    const double budget = std::max(longestMotionSeconds - slow, shortestMotionSeconds / 2);
    if (travel <= budget) {
        if (to.time > time) fitTravel(beats, std::max(travel, shortestMotionSeconds - slow));
        return beats;
    }
    // The second half of the budget keeps its speed, and everything before hurries.
    double kept = budget / 2;
    const double hurried = kept / (travel - kept);
    for (auto beat = beats.rbegin(); beat != beats.rend(); ++beat) {
        const double own = std::min(beat->travel, kept);
        kept -= own;
        beat->travel = own + (beat->travel - own) * hurried;
    }
    return beats;
}

double secondsOf(const std::vector<Beat>& beats) {
    double seconds = 0;
    for (const Beat& beat : beats)
        seconds += beat.motion + beat.travel + beat.landing;
    return seconds;
}

void fitTravel(std::vector<Beat>& beats, double seconds) {
    const double travel = travelOf(beats);
    for (Beat& beat : beats)
        if (travel > 0) beat.travel *= seconds / travel;
}

}  // namespace lockstep::session
