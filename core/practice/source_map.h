// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "kernel/scenario.h"

namespace lockstep::practice {

// Maps places in generated text back to the practice file.
struct SourceMap {
    // For each generated line, its source line and the column of its first
    // placeholder. Columns beyond that one no longer match the source.
    std::vector<Place> lines;

    Fault toSource(Fault fault) const {
        if (lines.empty()) return fault;
        const auto line =
            static_cast<std::size_t>(std::max(1, fault.place.line));
        const Place source = lines[std::min(line, lines.size()) - 1];
        fault.place = {source.line,
                       std::clamp(fault.place.column, 1, source.column)};
        return fault;
    }
};

}  // namespace lockstep::practice
