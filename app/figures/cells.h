// SPDX-License-Identifier: GPL-3.0-or-later
// Table cells, and strips of them.
#pragma once

#include <string>
#include <vector>

#include "figures/catalog.h"
#include "figures/marks.h"

namespace lockstep::figures {

// A cell of a strip or legend: its ground says how it is, and so do its words.
struct Cell {
    std::string text;
    Ink ink = Ink::text;  // of the words
    Ink ground = Ink::none;
    bool bold = false;
};
// Of a cell's width, beside its words.
inline constexpr double cellPadding = 6;
void addCell(Mark& mark, const std::string& key, const Cell& cell, const Rect& rect);

// Cells side by side, the newest to the right; those that find no room are left out on the left.
struct StripCell {
    ItemId id;
    Phrase description;
    Cell top;
    Cell bottom;
    bool lit = false;
};
void addStrip(Figure& figure, const std::string& title, const std::vector<StripCell>& cells,
              const Rect& area, double width);

}  // namespace lockstep::figures
