// SPDX-License-Identifier: GPL-3.0-or-later
// What happens between two slides, for files that move. It is what Play shows on the stage.
#pragma once

#include <vector>

#include "session/playback/motion.h"
#include "slides/slide.h"

namespace lockstep::slides {

// One picture, whose messages move on to `until` in so many seconds.
struct Passage {
    lesson::RunPosition at;
    Time until{};
    double seconds = 0;
    figures::Animation animation = {};
    figures::Instant instant = {};
    // What the stage shows. A moving picture has only the options of the note in force.
    session::Cue cue = {};
};

// From one slide to the next, starting at the first slide's position. The way is empty if the next
// slide shows another run or an earlier step. While tokens move, it has this many passages a
// second, and a few if the diagram follows the clock.
std::vector<Passage> wayBetween(const Slide& from, const Slide& to, const session::Pace& pace,
                                int samplesPerSecond = 30, bool followsClock = false);
// What a passage of that way shows. Moves the run to it.
Slide slideOf(const Passage& passage, const Slide& to);

}  // namespace lockstep::slides
