// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <vector>

#include "kernel/topic.h"

namespace lockstep::breaker {

inline std::vector<Correction> corrections() {
    return {
        {"0.3.0", "probes",
         "a half-open breaker with a sliding window decides as soon as the "
         "minimum "
         "number of calls have finished"},
        {"0.7.0", "down",
         "a call in progress fails if its dependency goes down"},
    };
}

}  // namespace lockstep::breaker
