// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/kit/frame_table.h"

#include <cmath>
#include <memory>

#include "figures/kit/graph.h"

namespace lockstep::figures {
namespace {

constexpr double cellDetailGap = 4;

// Sizes depend on `slack`, which is 0 at the table's minimum size and 1 at its preferred size.
class FrameTablePainter {
public:
    FrameTablePainter(std::string name, FrameTable table, bool isBlank)
        : name_(std::move(name)), table_(std::move(table)), isBlank_(isBlank) {
        table_.reservedRows = std::max(table_.reservedRows, table_.rows.size());
        for (FrameTable::Column& column : table_.columns) {
            column.width =
                std::max({minTextWidth, column.width, textWidth(column.title, size::small) - 6});
            if (!column.title.empty()) header_ = lineHeight;
        }
    }

    Size sizeAt(double slack) const {
        return {left(table_.columns.size(), slack) + (table_.hasBadges ? badgeWidth : 0),
                top(table_.reservedRows, slack) + (table_.footer.empty() ? 0 : lineHeight)};
    }

    double gutterWidth() const {
        double width = textWidth(table_.corner, size::small);
        for (const FrameTable::Row& row : table_.rows)
            width = std::max(width, textWidth(row.name, size::label, Weight::bold));
        return std::min(width, maxNameWidth) + 8;
    }

    void drawNames(Figure& figure, const Rect& area) const {
        const double slack = slackIn(area.height, &Size::height);
        const Point corner{area.x, area.center().y - sizeAt(slack).height / 2};
        if (!table_.corner.empty())
            addMuted(addMark(figure, {"table", name_, "corner"}, Role::decoration, corner), "title",
                     table_.corner, {0, titleY}, Anchor::start);
        std::vector<std::string> all;
        for (const FrameTable::Row& row : table_.rows)
            all.push_back(row.name);
        const Names names(std::move(all));
        for (std::size_t i = 0; i < table_.rows.size(); ++i) {
            const FrameTable::Row& row = table_.rows[i];
            Mark& mark =
                addMark(figure, unusedId(figure, row.id, name_), Role::note,
                        corner + Point{0, top(i, slack) + cellHeight(slack) / 2}, row.name + '.');
            mark.of = row.of;
            mark.label("name", names.shortened(row.name, maxNameWidth, size::label, Weight::bold),
                       {}, size::label, Weight::bold, Ink::text, Anchor::start);
        }
    }

    void drawCells(Figure& figure, const Rect& area) const {
        const Point slack{slackIn(area.width, &Size::width), slackIn(area.height, &Size::height)};
        const Point corner{area.x, area.center().y - sizeAt(slack.y).height / 2};
        if (header_ > 0) {
            Mark& header = addMark(figure, {"table", name_, "header"}, Role::decoration, corner);
            for (std::size_t i = 0; i < table_.columns.size(); ++i)
                addMuted(header, "title-" + std::to_string(i), table_.columns[i].title,
                         {cellRect(0, i, 1, slack).center().x, titleY});
        }
        for (std::size_t row = 0; row < table_.rows.size(); ++row) {
            addRow(figure, row, corner, slack);
            for (std::size_t i = 0; isBlank_ && i < table_.columns.size(); ++i)
                addBlank(addMark(figure, {"blank", name_, row, i}, Role::decoration, corner), "box",
                         cellRect(row, i, 1, slack));
        }
        if (table_.footer.empty()) return;
        addMuted(addMark(figure, {"table", name_, "footer"}, Role::note, corner, table_.footer),
                 "text", table_.footer, {0, top(table_.reservedRows, slack.y) + titleY},
                 Anchor::start);
    }

private:
    static constexpr double lineHeight = 17;
    static constexpr double titleY = 7;
    static constexpr double gap = 4;
    static constexpr double badgeWidth = 16;
    static constexpr double minTextWidth = 12;
    static constexpr double maxNameWidth = 120;

    static double textSize(double slack) { return std::lerp(size::small, size::label, slack); }
    static double cellHeight(double slack) { return std::lerp(15.5, 23.0, slack); }
    double top(std::size_t row, double slack) const {
        return header_ + (cellHeight(slack) + gap) * static_cast<double>(row);
    }
    double left(std::size_t column, double slack) const {
        double x = 1;
        for (std::size_t i = 0; i < column; ++i)
            x += table_.columns[i].width * textSize(slack) / size::small +
                 std::lerp(7.0, 12.0, slack) + gap;
        return x;
    }
    double slackIn(double length, double Size::*axis) const {
        const double minimum = sizeAt(0).*axis;
        return std::clamp((length - minimum) / std::max(1.0, sizeAt(1).*axis - minimum), 0.0, 1.0);
    }
    Rect cellRect(std::size_t row, std::size_t column, std::size_t span, Point slack) const {
        const double x = left(column, slack.x);
        return {x, top(row, slack.y), left(column + span, slack.x) - gap - x, cellHeight(slack.y)};
    }

    void addRow(Figure& figure, std::size_t index, Point corner, Point slack) const {
        const FrameTable::Row& row = table_.rows[index];
        std::size_t column = 0;
        for (const FrameTable::Cell& cell : row.cells) {
            if (column + cell.span > table_.columns.size()) break;
            const Rect rect = cellRect(index, column, cell.span, slack);
            Mark& mark = addMark(figure, unusedId(figure, cell.id, name_), Role::entry,
                                 corner + rect.corner(), cell.description);
            if (cell.description.empty()) {
                const std::string& title = table_.columns[column].title;
                mark.description = row.name + (title.empty() ? "" : ", ") + title + ": " +
                                   (cell.text.empty() ? "empty" : cell.text) +
                                   (cell.detail.empty() ? "" : " ") + cell.detail + '.';
            }
            addTableCell(mark, cell, {0, 0, rect.width, rect.height}, textSize(slack.x));
            if (table_.decorateCell) table_.decorateCell(mark);
            column += cell.span;
        }
        if (!row.badge.icon) return;
        const Point end{left(table_.columns.size(), slack.x) + badgeWidth / 2,
                        top(index, slack.y) + cellHeight(slack.y) / 2};
        row.badge.icon(addMark(figure, unusedId(figure, row.id.child("badge"), name_), Role::note,
                               corner + end, row.name + ": " + row.badge.text + '.'));
    }

    std::string name_;
    FrameTable table_;
    bool isBlank_;
    double header_ = 0;
};

}  // namespace

void addTableCell(Mark& mark, const FrameTable::Cell& cell, const Rect& rect, double size) {
    if (cell.text.empty()) {
        // An outline would make an empty slot look like an entry.
        mark.add("cell", Box{rect, 4}, filled(Ink::line)).style.opacity = 0.16;
        return;
    }
    const bool isNeutral = cell.ink == Ink::text || cell.ink == Ink::muted;
    mark.add("cell", Box{rect, 4},
             isNeutral ? stroked(Ink::line, 0.8, cell.dash)
                       : outlined(cell.ink.soft(), cell.ink, cell.dash == Dash::solid ? 1.4 : 1,
                                  cell.dash));
    const Weight weight = cell.ink == Ink::muted ? Weight::regular : Weight::bold;
    const double space = rect.width - 3;
    const std::string text = elided(cell.text, space, size, weight);
    const double used = textWidth(text, size, weight) + cellDetailGap;
    const std::string detail =
        space - used < size / 2 ? "" : elided(cell.detail, space - used, size);
    const double shift = detail.empty() ? 0 : (textWidth(detail, size) + cellDetailGap) / 2;
    mark.label("text", text, rect.center() - Point{shift, 0}, size, weight, cell.ink);
    if (!detail.empty())
        mark.label("detail", detail, rect.center() + Point{used / 2, 0}, size, Weight::regular,
                   Ink::text);
}

double cellTextWidth(std::string_view text, std::string_view detail) {
    return textWidth(text, size::small, Weight::bold) +
           (detail.empty() ? 0 : cellDetailGap + textWidth(detail, size::small));
}

Panel tablePanel(std::string name, FrameTable table, const ViewState& view, PanelKind kind) {
    Panel panel{name, {}, {}, kind};
    std::vector<LegendItem>& legend = panel.frame.legend;
    if (!view.isBlank) legend = table.legend;
    for (FrameTable::Row& row : table.rows) {
        if (view.isBlank) row.cells.clear();
        // A crash is part of the question, but any other badge is an answer.
        if (view.isBlank && row.badge.text != crashedBadge().text) row.badge = {};
        const auto isSame = [&](const LegendItem& item) { return item.text == row.badge.text; };
        if (row.badge.icon && std::none_of(legend.begin(), legend.end(), isSame))
            legend.push_back(row.badge);
    }
    const auto painter =
        std::make_shared<FrameTablePainter>(std::move(name), std::move(table), view.isBlank);
    Placement placement{Dock::center, painter->sizeAt(0), painter->sizeAt(1)};
    const double gutter = painter->gutterWidth();
    if (view.isFrame) {
        panel.draw = [painter](Figure& figure, const Rect& area) {
            painter->drawCells(figure, area);
        };
        panel.frame.gutterWidth = gutter;
        panel.frame.drawGutter = [painter](Figure& figure, const Rect& area) {
            painter->drawNames(figure, area);
        };
    } else {
        placement.minimum.width += gutter;
        placement.preferred.width += gutter;
        panel.draw = [painter, gutter, placement](Figure& figure, const Rect& area) {
            const Rect used = around(
                area.center(), {std::min(area.width, placement.preferred.width), area.height});
            painter->drawNames(figure, used);
            painter->drawCells(figure, {used.x + gutter, used.y, used.width - gutter, used.height});
        };
    }
    panel.placements = {placement};
    placement.dock = Dock::right;
    if (!view.isFrame) panel.placements.push_back(placement);
    return panel;
}

LegendItem crashedBadge() {
    return {"crashed",
            [](Mark& mark) { mark.add("cross", crossGlyph({}, 10), stroked(Ink::down, 1.5)); }};
}

LegendItem cellLegend(std::string text, Dash dash) {
    return {std::move(text), [dash](Mark& mark) {
                mark.add("cell", Box{around({}, {16, 12}), 3},
                         outlined(Ink::follower.soft(), Ink::follower,
                                  dash == Dash::solid ? 1.4 : 1, dash));
            }};
}

}  // namespace lockstep::figures
