// SPDX-License-Identifier: GPL-3.0-or-later
// Answers "Why?": the few steps that led to a milestone or a violation.
#pragma once

#include <set>
#include <vector>

#include "kernel/timeline.h"

namespace lockstep {

struct CausalChain {
    std::vector<Step> steps;          // in order, ending with the one explained
    std::vector<MessageId> messages;  // delivered or dropped by those steps
    std::set<ServerId> servers;       // where the steps happened
};

// Follows messages back to their senders, a quorum's decision to the reply of
// each member, and a timeout to the crash or partition that caused the
// silence. It looks at most 2,000 steps back, and keeps the nearest 60 causes.
// Requires 1 <= step <= stepCount().
CausalChain causesOf(const Timeline& timeline, Step step);

// The explanations of the invariants that the step between two worlds violates.
Events violationsBetween(const AnyWorld& before, const AnyWorld& after);

}  // namespace lockstep
