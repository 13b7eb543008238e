// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

#include "script/script.h"

namespace lockstep::script {

// Finds values that are valid but probably mistakes: `keys 1k` names one key.
// It checks the header, and the commands that change a setting. Each message
// says how to fix the line, and does not start with "warning".
std::vector<Fault> headerWarnings(const Script& script);

// The script's remarks, followed by each of those warnings as "line 2: ...".
std::vector<std::string> allWarnings(const Script& script);

}  // namespace lockstep::script
