// SPDX-License-Identifier: GPL-3.0-or-later
// How one event's timestamp follows from earlier ones.
#pragma once

#include "exercises/clocks/lanes.h"

namespace lockstep::exercises::clocks {

enum class Clock : std::uint8_t { lamport, vector, hybrid };

std::string timestampText(Clock clock, const protocol::Stamps& stamps);

struct Calculation {
    Clock clock = Clock::lamport;
    FlawSet flaws;
    protocol::Settings settings;
    std::size_t processCount = 0;
    ServerId process;
    std::string processName;
    protocol::What kind = protocol::What::local;
    bool receivesBroadcast = false;
    Time physicalTime{};
    std::optional<std::size_t> previous;  // items
    std::vector<std::size_t> sends;

    // Runs the simulation's clock on these values. Empty if one of its inputs
    // is not a timestamp.
    std::string result(const Values& values) const;
    std::string rule() const;
    // Requires correct values for the earlier items.
    Explanation explain(const std::string& typed, const Values& values) const;
};

}  // namespace lockstep::exercises::clocks
