// SPDX-License-Identifier: GPL-3.0-or-later
// The board of a picture in its brief form.
#pragma once

#include "figures/board.h"
#include "figures/caption.h"

namespace lockstep::figures {

// For a picture that needs `room` besides its caption. It grows or shrinks to fill what there is.
inline BoardSizes sizesToFill(const FigureOptions& options, Size room = wallRoom) {
    if (options.caption) room.height += captionHeight;
    return {room, room, 6};
}

}  // namespace lockstep::figures
