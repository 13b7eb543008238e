// SPDX-License-Identifier: GPL-3.0-or-later
// Gives the sandbox's "Add" button a place of its own, below a panel's contents.
#pragma once

#include "figures/kit/marks.h"
#include "figures/panel.h"

namespace lockstep::figures {

// An invisible box, at whose left end the controller draws the button.
inline constexpr const char* addButtonPlace = "add-place";

// Does nothing outside the sandbox, or if nobody can press the button.
inline Panel withAddButtonPlace(Panel panel, const ViewState& view) {
    constexpr double stripHeight = 26;
    if (!view.isOpenEnded || view.isProjected || view.isLane || view.isFrame) return panel;
    for (Placement& placement : panel.placements) {
        placement.minimum.height += stripHeight;
        placement.preferred.height += stripHeight;
    }
    panel.draw = [draw = std::move(panel.draw)](Figure& figure, const Rect& area) {
        const Rect strip{area.x, area.bottom() - stripHeight + 2, area.width, stripHeight - 2};
        draw(figure, {area.x, area.y, area.width, area.height - stripHeight});
        addMark(figure, addButtonPlace, Role::decoration, Layer::backdrop)
            .add("space", Box{strip}, {});
    };
    return panel;
}

}  // namespace lockstep::figures
