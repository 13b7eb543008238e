// SPDX-License-Identifier: GPL-3.0-or-later
// The part of pacing that gives beats their seconds.
#pragma once

#include <span>

#include "session/playback/pacing.h"

namespace lockstep::session {

double steadySeconds(Duration duration, double speed);

// The trace covers the beats and, unless it is null, the one after them.
void timeBeats(std::span<Beat> beats, const Beat* next, const StepTrace& trace, const Pace& pace);

// Sets `untilNextHeadline`, given how long after the last beat the next held step comes.
void measureToHeadlines(std::span<Beat> beats, double secondsAfter);

}  // namespace lockstep::session
