// SPDX-License-Identifier: GPL-3.0-or-later
// A run without a lesson exports as its cues, one on each slide.
#pragma once

#include <set>

#include "slides/slide.h"

namespace lockstep::slides {

inline constexpr std::size_t maxKeySlides = 12;

// A few words for the top of its slide. Empty on the way to a cue.
std::string titleOf(const session::Cue& cue, const Timeline& run);

// The cue at the run's current position.
Slide slideOfCue(const std::shared_ptr<Timeline>& run, const lesson::View& view, session::Cue cue);

// A scenario's notes, which are kept apart from its run. These functions move the run.
std::vector<Slide> slidesOfNotes(const std::shared_ptr<Timeline>& run,
                                 const session::PlacedNotes& notes, const lesson::View& view);
// The most important cues between two positions of one branch, or `to` itself if there are none.
std::vector<Slide> keySlides(const std::shared_ptr<Timeline>& run, const lesson::RunPosition& from,
                             const lesson::RunPosition& to, const lesson::View& view = {});

// The same slides, among up to a hundred others that a user can choose from. Those of `notes` that
// the branch passes are chosen too, and replace the cues up to the last of them.
struct OfferedSlides {
    std::vector<Slide> slides;
    std::set<std::size_t> chosen;
};
OfferedSlides offeredSlides(const std::shared_ptr<Timeline>& run, const lesson::RunPosition& from,
                            const lesson::RunPosition& to, const lesson::View& view,
                            const session::PlacedNotes& notes);

}  // namespace lockstep::slides
