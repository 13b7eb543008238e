// SPDX-License-Identifier: GPL-3.0-or-later
// How the ring, its points and its keys respond to the pointer and the keyboard.
#pragma once

#include "figures/ring/edits.h"
#include "figures/ring/scene.h"

namespace lockstep::figures::ring {

// Call it after the ring or the boxes have been drawn.
void addGestures(Figure& figure, const Scene& scene, const RingEdits& edits, Controls& controls);

}  // namespace lockstep::figures::ring
