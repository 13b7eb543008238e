// SPDX-License-Identifier: GPL-3.0-or-later
// What happens between two slides, for files that move.
#pragma once

#include <vector>

#include "session/playback/pacing.h"
#include "slides/slide.h"

namespace lockstep::slides {

// One picture, whose messages move on to `until` in so many seconds.
struct Passage {
    lesson::RunPosition at;
    Time until{};
    double seconds = 0;
    bool isSpotlit = false;
    // Its caption. The headline is empty while the first slide's stays, or nothing is told.
    std::string headline = {};
    std::string detail = {};
    figures::Animation animation = {};
    figures::Instant instant = {};
    bool keepsCaption = false;  // the first slide's headline is still true
};

// From one slide to the next, starting at the first slide's position. The way is empty if the next
// slide shows another run or an earlier step. While tokens move, it has this many passages a
// second.
std::vector<Passage> wayBetween(const Slide& from, const Slide& to, const session::Pace& pace,
                                int samplesPerSecond = 30);

}  // namespace lockstep::slides
