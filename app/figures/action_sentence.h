// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

#include "kernel/topic.h"

namespace lockstep::figures {

// A script's action as a clause: "S1 times out". Empty if it has to be quoted instead.
std::string actionSentence(const std::string& line, const Setup& setup,
                           FunctionRef<std::string(const std::string&)> displayName);

}  // namespace lockstep::figures
