// SPDX-License-Identifier: GPL-3.0-or-later
// What the load balancer knows when it routes a request, and why it picks the
// server that it does.
#pragma once

#include "balance/pool.h"
#include "balance/topic.h"
#include "exercises/tables.h"

namespace lockstep::exercises::balance {

namespace core = lockstep::balance;
using core::BalanceVerb;
using core::Policy;
using core::World;
using namespace tables;

inline constexpr std::size_t maxServers = 12;

// The real algorithm's pick for one request.
struct Routing {
    Routing(const AnyWorld& before, Symbol client);

    std::shared_ptr<const Setup> setup;  // keeps the world's names alive
    World world;                         // before the pick
    Symbol key;
    std::optional<ServerId> pick;
    std::vector<core::Score> scores;
    std::vector<ServerId> clockwise;  // from the client's hash, on a ring

    // The picked server's label, or "none".
    std::string answer() const;
    // The client and whatever else the algorithm gets with this request.
    Fields inputs() const;
    bool isTiedWithPick(ServerId id) const;
    // Why this answer is wrong, and the working that leads to the correct one.
    Explanation explain(const std::string& chosen) const;
    std::string reason() const;
};

struct PolicyText {
    const char* name;
    const char* rule;  // null if a pick cannot be worked out by hand
};
const PolicyText& textOf(Policy policy);
bool usesWeights(Policy policy);
bool keepsScores(Policy policy);
// What a request adds to a server's score.
std::int64_t gainOf(const World& world, ServerId id);

bool is(const Action& action, BalanceVerb verb);
std::vector<ServerId> serversOf(const World& world);
bool isAvailable(const World& world, ServerId id);
std::string availabilityReason(const World& world, ServerId id);
std::string poolText(const World& world);
std::optional<ServerId> findLabel(const World& world, const std::string& label);
// The values that routing depends on. Those with cells have one per server.
Fields knowledgeOf(const World& world);
// False, with an error, if the request has arguments or too many servers.
bool checkRequest(const Request& request, std::string& error);

// The student's decision and the correct one, as commands.
struct Mistake {
    BalanceVerb input = BalanceVerb::request;
    ServerId server;  // that the input is about, or that was wrongly picked
    std::string decision;
    std::string correct;
    bool isWrongServer = false;
    std::string repetition;  // the same mistake for another request
};
Consequence findHarm(const Timeline& run, const Mistake& mistake);

std::optional<Sheet> buildPicks(const Request& request, std::string& error);
std::optional<Sheet> buildScores(const Request& request, std::string& error);
std::optional<Sheet> buildMoved(const Request& request, std::string& error);
std::optional<Sheet> buildEligible(const Request& request, std::string& error);
std::optional<Sheet> buildNode(const Request& request, std::string& error);

}  // namespace lockstep::exercises::balance
