// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of consistent hashing: the ring with its arcs and keys, and each server's share.
#pragma once

#include "figures/catalog.h"
#include "figures/marks.h"

namespace lockstep::figures::ring {

// Requires a moment of the topic ring.
Figure ringFigure(const Moment& moment, const FigureOptions& options);

// What each shape and colour of the picture means.
Figure legend(Size room);

void addTo(FigureCatalog& catalog);

}  // namespace lockstep::figures::ring
