// SPDX-License-Identifier: GPL-3.0-or-later
// What the figure builder must know about a topic's frames.
#pragma once

#include <string_view>
#include <vector>

namespace lockstep::figures {

struct FrameTraits {
    // Its own `events` panel is a space-time diagram, with every input of the run. A new figure
    // names its events with letters.
    bool drawsOwnEvents = false;
    std::string_view localEvent = {};  // the id of such an event that has no message
    bool drawsGivens = false;          // so a worksheet need not state them
    std::vector<std::string_view> drawnSettings = {};  // nor these
    bool numbersMessages = false;  // as a message queue does, apart from the network's
    bool hasBallots = false;
    bool hasServerWeights = false;
};

FrameTraits frameTraitsOf(std::string_view topic);

// What a worksheet asks about the blanks of this panel.
std::string_view worksheetQuestion(std::string_view topic, std::string_view panel);

}  // namespace lockstep::figures
