// SPDX-License-Identifier: GPL-3.0-or-later
// The board of a brief picture: it has narrow margins, and its words keep their size.
#pragma once

#include "figures/board.h"
#include "figures/caption.h"

namespace lockstep::figures {

// What both a wall and half a slide have room for, besides the caption.
inline constexpr Size leastBrief{384, 320};

// A world that needs more than the room has is shown smaller.
inline BoardSizes briefBoard(const FigureOptions& options, Size least = leastBrief) {
    if (options.caption) least.height += captionHeight;
    return {least, {2 * least.width, 2 * least.height}, 6};
}

// The same for a picture that grows to fill what room there is.
inline BoardSizes sizesToFill(const FigureOptions& options, Size room = wallRoom) {
    BoardSizes sizes = briefBoard(options, room);
    sizes.usual = sizes.least;
    return sizes;
}

// The area of a board with half of its margins at the sides.
inline Rect widened(const Rect& area) { return {area.x - 8, area.y, area.width + 16, area.height}; }

}  // namespace lockstep::figures
