// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the panels of a live run and their places once, so that nothing is refitted as it plays.
#pragma once

#include "figures/catalog.h"
#include "kernel/timeline.h"

namespace lockstep::slides {

// The topic, with a layout for views of this size that suits the run and its likely future. The
// layout changes only if a panel outgrows its place, as when servers are added.
figures::TopicFigures withLiveLayout(figures::TopicFigures topic, const Timeline& run,
                                     drawing::Size size);

}  // namespace lockstep::slides
