// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

#include "cli/arguments.h"
#include "explorer/reach/search.h"

namespace lockstep::cli {

// Runs `lockstep explore --reach` from the end of a script, and returns the exit code.
int searchForState(const Arguments& arguments, const std::string& startScript,
                   const reach::Limits& limits, const Catalog& catalog);

}  // namespace lockstep::cli
