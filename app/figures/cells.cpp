// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/cells.h"

#include "drawing/transform.h"
#include "figures/caption.h"

namespace lockstep::figures {
void addCell(Mark& mark, const std::string& key, const Cell& cell, const Rect& rect) {
    if (cell.ground)
        mark.add(key + "-ground", Box{grown(rect, -1.5), 4},
                 outlined(cell.ground.soft(), cell.ground, 1));
    const Weight weight = cell.bold ? Weight::semibold : Weight::regular;
    const std::string text = elided(cell.text, rect.width - cellPadding, size::label, weight);
    mark.label(key, text, rect.center(), size::label, weight, cell.ink);
}

void addStrip(Figure& figure, const std::string& title, const std::vector<StripCell>& cells,
              const Rect& area, double width) {
    Mark& head = addMark(figure, {"strip", "header"}, Role::decoration, area.corner());
    head.add(heading("title", title, {0, 12}));
    const auto room = static_cast<std::size_t>(std::max(1.0, area.width / width));
    const std::size_t shown = std::min(room, cells.size());
    for (std::size_t i = 0; i < shown; ++i) {
        const StripCell& cell = cells[cells.size() - shown + i];
        Mark& mark =
            addMark(figure, cell.id, Role::entry,
                    {area.x + width * static_cast<double>(i), area.y + 20}, cell.description);
        mark.lit = cell.lit;
        addCell(mark, "top", cell.top, {0, 0, width, 20});
        addCell(mark, "bottom", cell.bottom, {0, 20, width, 26});
        if (cell.lit) mark.add("lit", Box{{0, 19, width, 28}, 5}, stroked(Ink::accent, 2));
    }
}

}  // namespace lockstep::figures
