// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/board.h"

#include "drawing/transform.h"
#include "figures/caption.h"

namespace lockstep::figures {
namespace {

constexpr double boardSide = 16;

}  // namespace

double growthFor(Size room, const BoardSizes& sizes, double most) {
    const double wanted =
        std::min(room.width / sizes.usual.width, room.height / sizes.usual.height);
    const double need = std::min(room.width / sizes.least.width, room.height / sizes.least.height);
    return need < 1 ? need : std::clamp(wanted, 1.0, most);
}

Rect boardArea(Size board, bool caption, const BoardSizes& sizes) {
    Rect area{boardSide, sizes.margin, board.width - 2 * boardSide,
              board.height - 2 * sizes.margin};
    if (caption) area.height -= captionHeight;
    return area;
}

Figure board(const Moment& moment, const FigureOptions& options, const BoardWords& said,
             const DrawBoard& draw, const BoardSizes& sizes) {
    return board(moment, options, said, draw, sizes, growthFor(options.size, sizes));
}

Figure board(const Moment& moment, const FigureOptions& options, const BoardWords& said,
             const DrawBoard& draw, const BoardSizes& sizes, double growth) {
    Figure figure;
    figure.size = {options.size.width / growth, options.size.height / growth};
    figure.time = moment.time.count();
    CaptionWords caption = captionOf(moment, moment.after->setup(), said.quiet);
    if (!options.said.empty()) {
        caption.what = options.said;
        caption.why.clear();
    }
    figure.title = caption.what;
    figure.description = said.description;
    draw(figure, boardArea(figure.size, options.caption, sizes));
    if (options.caption) {
        figure.marks.push_back(captionMark(
            caption, {0, figure.size.height - captionHeight, figure.size.width, captionHeight}));
    }
    figure = scaled(std::move(figure), growth);
    figure.size = options.size;  // to the last bit
    return figure;
}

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
