// SPDX-License-Identifier: GPL-3.0-or-later
// Renames nodes, keys and values in text that a person wrote.
#pragma once

#include <string>

#include "kernel/setup.h"

namespace lockstep::session {

using Labels = decltype(Scenario::labels);

// Replaces whole words in one pass, so that two names can be swapped. Returns false if it skipped
// one that could be an article or a number instead.
bool replaceNamesIn(std::string& prose, const Labels& replacements);

}  // namespace lockstep::session
