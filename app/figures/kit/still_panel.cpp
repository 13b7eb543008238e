// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/still_panel.h"

#include <algorithm>
#include <iterator>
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
        const auto first = std::ssize(figure.marks);
        draw(figure, area);
        Figure own;
        own.marks.assign(figure.marks.begin() + first, figure.marks.end());
        figure.marks.erase(figure.marks.begin() + first, figure.marks.end());
        hideFacts(own, {everyFact});
        // The frame as a whole hides nothing, so it would remove the placeholders.
        for (Mark& mark : own.marks)
            for (Part& part : mark.parts)
                part.standsInFor = {};
        figure.marks.insert(figure.marks.end(), own.marks.begin(), own.marks.end());
    };
}

void adaptToView(Diagram& diagram, const ViewState& view) {
    for (Panel& panel : diagram.panels) {
        if (view.needs.still) panel = stillPanel(std::move(panel));
        if (view.needs.blanks) panel.draw = withoutFacts(std::move(panel.draw));
    }
}

Placement grownToFit(Placement placement, const ViewState& view,
                     const std::function<double(const Rect&)>& scaleIn) {
    constexpr double maxWidth = 4000;
    Size& least = placement.minimum;
    while (view.needs.still && least.width < maxWidth &&
           scaleIn({0, 0, least.width, least.height}) < 1)
        least = {1.06 * least.width, 1.04 * least.height};
    placement.preferred = {std::max(placement.preferred.width, least.width),
                           std::max(placement.preferred.height, least.height)};
    return placement;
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
    table.isBlank = view.needs.blanks;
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
