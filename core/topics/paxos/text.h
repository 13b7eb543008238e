// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "paxos/world.h"

// Ballots, proposals and roles as facts, messages and scripts write them.
namespace lockstep::paxos {

// "P1", "A2", "L1".
std::string roleName(char letter, std::uint16_t number);

// "idle", "preparing", "accepting", "done".
const char* phaseText(Phase phase);

// "2.P1"; "none" for none.
std::string ballotText(const Ballot& ballot);

// For people to read: "2.Alice" once P1 is labeled Alice.
std::string ballotLabel(const World& world, const Ballot& ballot);

// What fills a place in messages and events.
std::string textOf(const World& world, const Ballot& ballot);
// "2.P1=x"; "none" for none.
std::string textOf(const World& world, const Vote& vote);
// "135 to 137 and from 140 on".
std::string textOf(const World& world, const Instances& instances);
std::string textOf(const World& world,
                   const SmallVector<Proposal, 1>& reported);
template <class Role>
requires requires { Role::letter; }
std::string textOf(const World&, const Role& role) {
    return roleName(Role::letter, role.number);
}
// A server, as the acceptor on it.
std::string textOf(const World& world, ServerId acceptor);
// "A1, A2 and A3".
std::string textOf(const World& world, ServerSet acceptors);

// The highest round that a script may name.
inline constexpr Round highestRound = 1'000'000;

// The way back. Nothing, and what would be right, if it is no ballot of this
// world.
std::optional<Ballot> readBallot(std::string_view text, const World& world,
                                 std::string& why);
std::optional<Vote> readVote(std::string_view text, const World& world,
                             std::string& why);
// The reverse of ballotLabel(). Nothing if the text is not such a ballot.
std::optional<Ballot> readBallotLabel(std::string_view text,
                                      const World& world);

// "A1+A2+A3", or "none".
std::string joinAcceptors(const World& world, ServerSet acceptors);
// Empty if the text is not such a list.
ServerSet readAcceptors(std::string_view text, const World& world);

}  // namespace lockstep::paxos
