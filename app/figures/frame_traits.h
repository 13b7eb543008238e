// SPDX-License-Identifier: GPL-3.0-or-later
// What the figure builder must know about a topic's frames.
#pragma once

#include <string_view>

namespace lockstep::figures {

struct FrameTraits {
    // Its own `events` panel is a space-time diagram, with every input of the run. A new figure
    // names its events with letters.
    bool drawsOwnEvents = false;
    std::string_view localEvent = {};  // the id of such an event that has no message
    bool drawsGivens = false;          // so a worksheet need not state them
    bool numbersMessages = false;      // as a message queue does, apart from the network's
    bool hasBallots = false;
    bool hasServerWeights = false;
};

FrameTraits frameTraitsOf(std::string_view topic);

}  // namespace lockstep::figures
