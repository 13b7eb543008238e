// SPDX-License-Identifier: GPL-3.0-or-later
// What the simulation needs from a running node program. The implementation is
// passed in from outside, so the core starts no process and reads no clock.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "kernel/time.h"

namespace lockstep::maelstrom {

inline constexpr Time never = Time::max();

// What a node did in one step.
struct Reaction {
    std::string output;  // complete lines of standard output
    std::string log;     // complete lines of standard error
    // Why the node cannot continue, phrased to follow its name: "exited with
    // status 1". Empty if it can.
    std::string failure;
    Time nextTimer = never;  // without input, the node sleeps until then

    bool isSilent() const {
        return output.empty() && log.empty() && failure.empty();
    }
};

// Everything besides its input that a node's behavior may depend on.
struct NodeLaunch {
    std::uint64_t seed = 0;    // of its random numbers
    std::uint32_t serial = 0;  // unique in the run; determines its process id
    Time time{};
};

class NodeProcess {
public:
    virtual ~NodeProcess() = default;

    // Fires the timers that are due up to `time`, writes a line to standard
    // input, and runs the node until it waits.
    virtual Reaction deliver(Time time, std::string_view line) = 0;
    // Fires the timers that are due up to `limit`, but stops after the first
    // one that prints something.
    virtual Reaction runUntilOutput(Time limit) = 0;
};

// Never returns null. A program that cannot start fails in its first reaction.
using Launcher = std::function<std::unique_ptr<NodeProcess>(const NodeLaunch&)>;

}  // namespace lockstep::maelstrom
