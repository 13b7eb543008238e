// SPDX-License-Identifier: GPL-3.0-or-later
// A live run on the projector: the stage fills the page.
#pragma once

#include "slides/placement.h"

namespace lockstep::slides {

// With `hasColumn`, the placement's text area is kept free for a panel.
Placement livePlacement(drawing::Size page, bool hasColumn);

}  // namespace lockstep::slides
