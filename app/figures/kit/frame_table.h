// SPDX-License-Identifier: GPL-3.0-or-later
// A plain table of boxed values for frames and worksheets, with a row for each server.
#pragma once

#include "figures/kit/marks.h"
#include "figures/panel.h"

namespace lockstep::figures {

struct FrameTable {
    struct Column {
        std::string title;
        double width = 0;  // of its widest text at size::small, bold, in any frame
    };
    struct Cell {
        ItemId id;
        std::string text = {};    // without any, the cell is an empty outline
        Ink ink = Ink::text;      // Ink::text and Ink::muted give a neutral box
        std::string detail = {};  // follows the text, in regular type
        Dash dash = Dash::solid;
        std::size_t span = 1;     // in columns
        Phrase description = {};  // by default, the row, the column and the text
    };
    struct Row {
        ItemId id;
        std::string name;
        std::vector<Cell> cells = {};
        LegendItem badge = {};  // after the last column
        ItemId of = {};
    };

    std::string corner = {};  // above the row names: "index"
    std::vector<Column> columns = {};
    std::vector<Row> rows = {};
    std::size_t reservedRows = 0;  // if another frame has more rows
    bool hasBadges = false;        // in any frame
    std::string footer = {};       // "‹ 1 to 19 not shown"
    std::vector<LegendItem> legend = {};
    std::function<void(Mark&)> decorateCell = {};  // its first part is the box
};

// The space for a column's text.
double cellTextWidth(std::string_view text, std::string_view detail = {});
void addTableCell(Mark& mark, const FrameTable::Cell& cell, const Rect& rect, double size);

// In a frame, the row names are in the gutter. A blank frame has an empty box for each row and
// column, and only crash badges. Text that is too long for its column is elided.
Panel tablePanel(std::string name, FrameTable table, const ViewState& view,
                 PanelKind kind = PanelKind::extra);

LegendItem crashedBadge();
LegendItem cellLegend(std::string text, Dash dash);

}  // namespace lockstep::figures
