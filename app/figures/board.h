// SPDX-License-Identifier: GPL-3.0-or-later
// The board that a picture is drawn on: it grows with its room, and has the step's words below.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "figures/catalog.h"
#include "figures/marks.h"

namespace lockstep::figures {

// What is said of the board as a whole.
struct BoardWords {
    std::string quiet;        // where nothing has happened
    std::string description;  // the whole state
};

// In a room below the least size the picture is laid out for that size and shown smaller; from the
// usual size on everything grows, so that a slide or a wall has large words too.
struct BoardSizes {
    Size least{652, 470};
    Size usual{900, 640};
    double margin = 16;  // above and below; to the sides it is always 16
};

double growthFor(Size room, const BoardSizes& sizes, double most = 2);

// What a picture has for itself on a board of this size.
Rect boardArea(Size board, bool caption, const BoardSizes& sizes);

using DrawBoard = std::function<void(Figure&, const Rect& area)>;

// A figure for the moment: `draw` fills the area that it is handed.
Figure board(const Moment& moment, const FigureOptions& options, const BoardWords& said,
             const DrawBoard& draw, const BoardSizes& sizes = {});
// The same, as many times larger as is said.
Figure board(const Moment& moment, const FigureOptions& options, const BoardWords& said,
             const DrawBoard& draw, const BoardSizes& sizes, double growth);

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
