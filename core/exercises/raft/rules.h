// SPDX-License-Identifier: GPL-3.0-or-later
// The branches of Figure 2, each with stories that lead to it.
#pragma once

#include <span>

#include "exercises/registry.h"

namespace lockstep::exercises::raft {

// A story is played by the real protocol, so its last state is reachable. The
// letters stand for shuffled servers, and the student is A. A message is lost
// unless the story delivers, keeps or asks about it.
//
//   five           the cluster has five servers instead of three
//   unbatched      a request carries at most one entry
//   timeout X      X starts an election, after a reboot if it is a leader
//   elect XYZ      X wins an election with the votes of Y and Z
//   write X        X gets one command; write? is 0 or 1, and write+ is 1 or 2
//   heartbeat X    X sends AppendEntries
//   probe XY       the same, but without entries for Y
//   sync XYZ       X replicates its log to Y and Z
//   reboot X       X crashes and restarts
//   pass XY        the newest message from X to Y is delivered
//   keep XY        that message stays in flight
//   ask XY         that message is the student's input when the story ends
//   repeat XY      the same, but a duplicate is delivered now
//   on-EVENT A     the input is a timeout, heartbeat, request or crash
struct RuleStories {
    Rule rule;
    const char* stories;  // separated by "|", with commas between the steps
};

std::span<const RuleStories> ruleStories();

}  // namespace lockstep::exercises::raft
