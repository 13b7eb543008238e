// SPDX-License-Identifier: GPL-3.0-or-later
// Replays scripts that anyone could have written, without freezing the user interface for long.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "catalog/catalog.h"
#include "script/player.h"

namespace lockstep::session {

struct Replay {
    enum class Status { finished, unreadable, refused, tooLong };

    Status status = Status::finished;
    std::shared_ptr<Timeline> timeline;  // null unless the replay finished
    Fault error;                         // for an unreadable script or a refused command
    // These are set only if the replay finished.
    int failedExpectLine = 0;               // of the first `expect` that did not hold, or 0
    std::vector<std::string> remarks = {};  // rules corrected since the run was recorded
};

Replay replayScript(const std::string& source, const Catalog& catalog,
                    std::chrono::milliseconds limit);

// Plays commands on an existing run. Returns the reason if one is refused, or an empty string.
std::string replayCommands(const std::string& source, Timeline& timeline,
                           std::chrono::milliseconds limit);

}  // namespace lockstep::session
