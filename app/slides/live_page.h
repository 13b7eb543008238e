// SPDX-License-Identifier: GPL-3.0-or-later
// A live run on the projector: the diagram fills the page above one headline.
#pragma once

#include "session/presentation/live_headline.h"
#include "slides/placement.h"

namespace lockstep::slides {

drawing::Rect headlineBar(drawing::Size page);
// With `hasColumn`, the placement's text area is kept free for a panel.
Placement livePlacement(drawing::Size page, bool hasColumn);
drawing::Figure livePage(drawing::Size page, const session::Headline& headline, double opacity);

}  // namespace lockstep::slides
