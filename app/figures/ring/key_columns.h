// SPDX-License-Identifier: GPL-3.0-or-later
// Hash mod N as a grid: a row for each server and a column for each key. All keys can then move at
// once without meeting.
#pragma once

#include "figures/ring/scene.h"

namespace lockstep::figures::ring {

struct ServerRows {
    Rect area;
    double slots = 1;  // including the free ones
    // The middle of a bin's row, as a share of the height.
    std::function<double(std::size_t)> shareOf;
};

// Whether the scheme is mod N and the area has room for every key's name.
bool fitsKeyColumns(const Scene& scene, const ServerRows& rows);
// Returns the place of the first free row.
Rect addKeyColumns(Figure& figure, const Scene& scene, const ServerRows& rows);

}  // namespace lockstep::figures::ring
