// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/still_panel.h"

#include <algorithm>
#include <span>

#include "figures/kit/graph.h"

namespace lockstep::figures {

Panel stillPanel(Panel panel) {
    panel.draw = [draw = std::move(panel.draw)](Figure& figure, const Rect& area) {
        const std::size_t first = figure.marks.size();
        draw(figure, area);
        for (Mark& mark : std::span(figure.marks).subspan(first))
            removeMotion(mark);
    };
    return panel;
}

DrawPanel withoutFacts(DrawPanel draw) {
    return [draw = std::move(draw)](Figure& figure, const Rect& area) {
        Figure own;
        own.size = figure.size;
        draw(own, area);
        hideFacts(own, {everyFact});
        figure.marks.insert(figure.marks.end(), own.marks.begin(), own.marks.end());
    };
}

DrawPanel blankArea(const char* name) {
    return [name](Figure& figure, const Rect& area) {
        addBlank(addMark(figure, {"blank", name}, Role::decoration, Layer::table), "blank", area);
    };
}

Panel valuesPanel(std::string name, std::string title, ValueTable table, const ViewState& view,
                  PanelKind kind) {
    constexpr double valueWidth = 76;
    constexpr double rowHeight = 21;
    constexpr std::size_t maxRows = 12;
    const double top = title.empty() ? 0 : 16;
    double width = textWidth(title, size::small, Weight::semibold);
    for (const ValueTable::Row& row : table.rows)
        width =
            std::max(width, std::min(140.0, textWidth(row.name, size::small, Weight::semibold)) +
                                valueWidth);
    const auto rows = static_cast<double>(std::clamp<std::size_t>(table.rows.size(), 1, maxRows));
    const Placement placement{
        Dock::center, {width, top + minTableRow * rows}, {width + 60, top + rowHeight * rows}};
    table.isBlank = view.isBlank;
    const auto draw = [id = ItemId("title", name), title = std::move(title),
                       table = std::move(table), top, rows](Figure& figure, const Rect& area) {
        if (!title.empty())
            addMark(figure, id, Role::decoration, area.corner())
                .label("text", title, {0, 7}, size::small, Weight::semibold, Ink::muted,
                       Anchor::start);
        addTable(figure, table,
                 {area.x, area.y + top, area.width, std::min(area.height - top, rowHeight * rows)});
    };
    return {std::move(name), {placement}, draw, kind};
}

}  // namespace lockstep::figures
