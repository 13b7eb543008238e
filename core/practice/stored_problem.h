// SPDX-License-Identifier: GPL-3.0-or-later
// A problem as text, which opens again without the generator that made it.
#pragma once

#include <optional>

#include "io/record_file.h"
#include "practice/problem.h"

namespace lockstep::practice {

io::Record storeProblem(const Problem& problem);

// Returns nothing if the record is damaged, or if the simulation no longer
// gives the same answers. `source` only supplies images, and may be null.
std::optional<Problem> restoreProblem(const io::Record& record,
                                      const Source* source,
                                      const Catalog& catalog);

}  // namespace lockstep::practice
