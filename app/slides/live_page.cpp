// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/live_page.h"

#include "drawing/projector.h"

namespace lockstep::slides {

Placement livePlacement(drawing::Size page, bool hasColumn) {
    constexpr double columnWidth = 480;
    constexpr double columnMargin = 16;
    const double height = page.height;
    const drawing::Rect column{page.width - columnWidth, 0, columnWidth, height};
    Placement placement{{0, 0, hasColumn ? column.x : page.width, height},
                        grown(column, -columnMargin)};
    placement.labelPoints =
        drawing::projectedScale * drawing::size::small * drawing::pointsPerPixel;
    return placement;
}

}  // namespace lockstep::slides
