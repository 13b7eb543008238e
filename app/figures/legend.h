// SPDX-License-Identifier: GPL-3.0-or-later
// Legends: a topic lists its entries, and here they are laid out.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "figures/catalog.h"
#include "figures/marks.h"

namespace lockstep::figures {

// The room that the icon of an entry has, around its middle.
inline constexpr double iconWidth = 92;

struct LegendEntry {
    const char* title;
    const char* words;
    std::function<void(Mark&)> icon;  // around the middle of its place
};

struct LegendSection {
    const char* title;  // empty: the entries have no heading, and flow from column to column
    std::vector<LegendEntry> entries;
};

struct LegendLook {
    double rowHeight = 50;
    double columnWidth = 372;
    double gap = 8;         // between an icon and its words
    double wordsLine = 14;  // from the middle of the row
    double top = 24;
    double bottom = 24;
    std::size_t mostColumns = 3;
};
// Many entries below each other.
inline constexpr LegendLook denseLegend{38, 532, 16, 13, 20, 16, 1};

// In as many columns as let the words be largest. `topic` is how the title calls it: "Raft".
Figure legendOf(const std::string& topic, const std::vector<LegendSection>& sections, Size room,
                const LegendLook& look = {});

// The same of cells: what each ground of a cell means.
struct LegendCell {
    const char* sign;  // as a cell has it
    Ink ink;
    Ink ground;
    const char* title;
    const char* words;
};
Figure legendOfCells(const std::vector<LegendCell>& cells, Size room);

}  // namespace lockstep::figures
