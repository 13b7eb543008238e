// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

#include "observe/imported_span.h"
#include "observe/world.h"

namespace lockstep::observe {

// The imported spans, linked to their parents.
struct SpanTree {
    ImportedSpans sources;
    // Parallel to `sources`, with times since 1970 and traces numbered from 0.
    // Services, names and hosts are not filled in.
    std::vector<Recorded> spans;
    std::size_t traceCount = 0;
    // One sentence for each kind of irregularity that the file had.
    std::vector<std::string> notes;
};

// Drops exact duplicates, resolves parent IDs and fills in missing start times.
// What cannot be resolved is reported to the document.
SpanTree buildSpanTree(ImportedSpans spans, const JsonDocument& document);

}  // namespace lockstep::observe
