// SPDX-License-Identifier: GPL-3.0-or-later
// The order and indentation of the spans in a waterfall.
#pragma once

#include "figures/observe/scene.h"
#include "observe/skew.h"

namespace lockstep::figures::observe {

struct Row {
    shop::SpanNumber span = 0;
    std::size_t depth = 0;
    std::size_t parent = 0;  // its row, unless the depth is 0
};

// Each span of a request below its parent, and siblings in order of adjusted start time. Spans
// that lost the trace context have no parent, and come last.
std::vector<Row> rowsOf(const shop::World& world, const shop::Request& request,
                        const shop::AdjustedTrace& trace);

// The first row and the longest others, `count` in all, each below its nearest remaining ancestor.
std::vector<Row> longestRows(const std::vector<Row>& rows, const shop::AdjustedTrace& trace,
                             std::size_t count);

}  // namespace lockstep::figures::observe
