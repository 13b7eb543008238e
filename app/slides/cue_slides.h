// SPDX-License-Identifier: GPL-3.0-or-later
// A run without a lesson exports as its cues, one on each slide.
#pragma once

#include "slides/slide.h"

namespace lockstep::slides {

inline constexpr std::size_t maxKeySlides = 12;

// The cue at the run's current position.
Slide slideOfCue(const std::shared_ptr<Timeline>& run, const lesson::View& view, session::Cue cue);

// A scenario's notes, which are kept apart from its run. These functions move the run.
std::vector<Slide> slidesOfNotes(const std::shared_ptr<Timeline>& run,
                                 const session::PlacedNotes& notes, const lesson::View& view);
// The most important cues between two positions of one branch, or `to` itself if there are none.
std::vector<Slide> keySlides(const std::shared_ptr<Timeline>& run, const lesson::RunPosition& from,
                             const lesson::RunPosition& to, const lesson::View& view = {});

}  // namespace lockstep::slides
