// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "kernel/topic.h"

namespace lockstep {

using Step = std::uint32_t;

// A gauge's value from a step on.
struct GaugePoint {
    Step step = 0;
    Time time{};
    double value = 0;
};

// The past that a picture may draw: the steps so far on this branch.
class History {
public:
    virtual ~History() = default;
    virtual Step stepCount() const = 0;
    virtual Time timeAt(Step step) const = 0;
    virtual Action actionAt(Step step) const = 0;
    // What a step did; replayed, so ask for ranges in order.
    virtual const Events& eventsAt(Step step) const = 0;
    // Replays the steps from `first` (1 at least) to `last`, each with the
    // world before and after it and what it did.
    virtual void visitSteps(
        Step first, Step last,
        FunctionRef<void(Step, const AnyWorld& before, const AnyWorld& after,
                         const Events&)>
            visit) const = 0;
    // A gauge over the current branch, where it changed, in order and in as
    // many pieces as branches have part in it. Ends at the branch's tip.
    virtual void visitSeries(
        std::size_t gauge, ServerId server,
        FunctionRef<void(std::span<const GaugePoint>)> visit) const = 0;
    // An event for each user invariant that a step violates. It names the
    // servers whose facts show the violation.
    virtual Events userViolationsAt(Step /*step*/) const { return {}; }
};

// One step, to be drawn: the world before and after it, what it did, and
// when. At step 0 both worlds are the start.
struct Moment {
    const AnyWorld* before = nullptr;
    const AnyWorld* after = nullptr;
    const Events* events = nullptr;
    Step step = 0;
    Time time{};
    const History* history = nullptr;
    // The step has decided, and the messages that it sends have not left yet.
    bool isBeforeSending = false;

    // Whether the picture shows this message of the world after the step.
    bool hasSent(MessageId message) const {
        return !isBeforeSending || message <= before->messagesSent();
    }
};

}  // namespace lockstep
