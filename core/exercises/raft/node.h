// SPDX-License-Identifier: GPL-3.0-or-later
// "You are the node" for a Raft server.
#pragma once

#include "exercises/raft/steps.h"

namespace lockstep::exercises::raft {

// What a student can be asked to decide. Those from `reply` on are messages.
enum class Variable : std::uint8_t {
    term,
    role,
    voted,
    log,
    match,
    next,
    commit,
    timer,
    reply,
    send,
    prev,
    entries,
    leaderCommit,
};

Role serverRole();

std::optional<Sheet> buildNode(const Request& request, std::string& error);

// Adds the server's state and the reply, and links them to the decisions.
void completeView(Sheet& sheet, const ServerStep& step, const Timeline& run);

// Why the server decided as it did. For a heartbeat, the step's sender is the
// follower in question.
std::string reasonFor(Variable variable, const ServerStep& step,
                      const Setup& setup);

// The id of the rule that decides this item of the step's sheet. Null if one
// rule covers the item and the rest of the step.
const char* ruleFor(std::string_view item, const ServerStep& step,
                    std::string_view roundRule);

// Both decisions are commands that start at the run's current step.
Consequence findConsequence(const Timeline& run, ServerId server,
                            const std::string& decision,
                            const std::string& correctDecision,
                            const Catalog& catalog);

}  // namespace lockstep::exercises::raft
