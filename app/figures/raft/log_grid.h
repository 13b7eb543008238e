// SPDX-License-Identifier: GPL-3.0-or-later
// Where the parts of the log table are: how wide its columns are, and which of them there is room
// for.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "figures/kit/table.h"
#include "figures/raft/scene.h"

namespace lockstep::figures::raft {

inline constexpr double headerHeight = 24;
inline constexpr double footerHeight = 36;  // the word "committed", and the key below it
inline constexpr double minRowPitch = 22;
inline constexpr double maxRowPitch = 34;
inline constexpr double columnGap = LogGrid::gap;
inline constexpr double appliedGap = 16;

// Where the table's parts are, relative to its corner.
struct Grid : LogGrid {
    double nameWidth = 0;
    double appliedWidth = 0;  // 0: no room for what is applied
    std::size_t rows = 0;
    protocol::Index reserved = 0;  // the highest index that the page will reach

    double cellsEnd() const { return lefts.back(); }
    double appliedLeft() const { return cellsEnd() + appliedGap - columnGap; }
    double width() const { return appliedWidth > 0 ? appliedLeft() + appliedWidth : cellsEnd(); }
    double bottom() const { return headerHeight + rowPitch * static_cast<double>(rows); }
    // Between the last index up to which all is committed and the next.
    double commitX(protocol::Index commit) const {
        const protocol::Index inside = std::clamp(commit, first - 1, first + columns - 1);
        return left(inside + 1) - columnGap / 2;
    }
};

// The last index of the longest log.
protocol::Index longest(const protocol::World& world);

// The newest leader that is up, or null.
const protocol::Server* leaderOf(const protocol::World& world);

// What stands in a cell beside the term.
std::string cellWords(const protocol::World& world, const protocol::Entry& entry);

// The table's size with every column and this row pitch. It does not change while a page plays.
Size fullTableSize(const Scene& scene, double rowPitch);

// As many columns as there is room for, the last ones if not all.
Grid gridFor(const Scene& scene, Size most);

}  // namespace lockstep::figures::raft
