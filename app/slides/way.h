// SPDX-License-Identifier: GPL-3.0-or-later
// What happens between two slides, for files that move.
#pragma once

#include <vector>

#include "session/playback/narration.h"
#include "session/playback/pacing.h"
#include "slides/slide.h"

namespace lockstep::slides {

// One picture, whose messages move on to `until` in so many seconds.
struct Passage {
    lesson::RunPosition at;
    Time until{};
    double seconds = 0;
    bool isSpotlit = false;
    figures::Animation animation = {};
    figures::Instant instant = {};
    // It has no headline if nothing is told, or if an author's text on the first slide stays.
    session::Narration caption = {};
    bool keepsTitle = false;  // the headline is still about the first slide's step
};

// From one slide to the next, starting at the first slide's position. The way is empty if the next
// slide shows another run or an earlier step. While tokens move, it has this many passages a
// second.
std::vector<Passage> wayBetween(const Slide& from, const Slide& to, const session::Pace& pace,
                                int samplesPerSecond = 30);
// What a passage of that way shows. Moves the run to it.
Slide slideOf(const Passage& passage, const Slide& from, const Slide& to);
// The slide with a spotlight on what its step changed. Moves the run to it.
Slide withSpotlight(Slide slide);

}  // namespace lockstep::slides
