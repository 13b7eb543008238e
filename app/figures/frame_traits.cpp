// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/frame_traits.h"

namespace lockstep::figures {

FrameTraits frameTraitsOf(std::string_view topic) {
    if (topic == "clocks")
        return {.drawsOwnEvents = true, .localEvent = "clocks.event", .drawsGivens = true};
    if (topic == "observe" || topic == "ring") return {.drawsGivens = true};
    return {.numbersMessages = topic == "queue",
            .hasBallots = topic == "paxos",
            .hasServerWeights = topic == "balance"};
}

}  // namespace lockstep::figures
