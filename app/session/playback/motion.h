// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the way from one picture to another into screen time. The window, the browser and videos
// all play these beats, and tests can read them without a clock.
#pragma once

#include <vector>

#include "figures/animation.h"
#include "session/playback/cue.h"

namespace lockstep::session {

inline constexpr double shortestMotionSeconds = 1;
inline constexpr double longestMotionSeconds = 3;

struct Pace {
    enum class Kind : std::uint8_t {
        guided,  // goes from cue to cue, and rests on each
        steady,  // runs the simulated clock at an even rate
    };

    Kind kind = Kind::guided;
    // Simulated seconds per second on screen. For Guided, this is the topic's usual speed.
    double speed = 0.02;
    figures::StepTimer timeStep = nullptr;
    drawing::ItemId followed = {};
};

// The screen time of one step: the clock stands while the step's own animation runs slowly for
// `motion` seconds, and then takes `travel` seconds to get to `until`.
struct Beat {
    Step step = 0;
    Time time{};
    Time until{};
    double travel = 0;
    double motion = 0;
    double landing = 0;  // after the last beat, until the tokens are at rest
};

// From a position on the current branch to a cue, at the pace's own speed. Only long idle periods
// play faster. The cue may be past the end of the branch.
std::vector<Beat> evenBeats(const Timeline& timeline, Step step, Time time, const Cue& to,
                            const Pace& pace);
// The same way in one to three seconds, with most of them spent on its end.
std::vector<Beat> guidedBeats(const Timeline& timeline, Step step, Time time, const Cue& to,
                              const Pace& pace);

double secondsOf(const std::vector<Beat>& beats);
// Makes their travel last this long.
void fitTravel(std::vector<Beat>& beats, double seconds);

}  // namespace lockstep::session
