// SPDX-License-Identifier: GPL-3.0-or-later
// What the Paxos exercises and roles share.
#pragma once

#include "base/message.h"
#include "base/text.h"
#include "exercises/registry.h"
#include "paxos/paxos.h"
#include "paxos/text.h"

namespace lockstep::exercises::paxos {

namespace protocol = lockstep::paxos;
using protocol::Accept;
using protocol::Acceptor;
using protocol::Ballot;
using protocol::ballotLabel;
using protocol::Phase;
using protocol::Prepare;
using protocol::Promise;
using protocol::Proposer;
using protocol::Slot;
using protocol::Vote;
using protocol::World;
using Envelope = Packet<protocol::Message>;
// Keeps its setup alive, so a sheet's functions can capture it.
using Snapshot = std::shared_ptr<const AnyWorld>;

// A message, restart or command that reached a server.
struct Arrival {
    ServerId at;
    Action action;
    Snapshot before;
    Snapshot after;

    const World& was() const { return before->as<World>(); }
    const World& now() const { return after->as<World>(); }
    // Null unless it is a message.
    const Envelope* packet() const;
    template <class Body>
    const Body* message() const {
        const Envelope* envelope = packet();
        return envelope ? std::get_if<Body>(&envelope->body) : nullptr;
    }
};
// Those after the question, or in the whole run if there is no outcome. Empty
// for an outcome that is too long to ask about.
std::vector<Arrival> arrivalsIn(const Request& request);
Snapshot worldAtQuestion(const Request& request);
// The server that the first argument names; without one, an id with no role.
ServerId serverIn(const Request& request);

// Every set of this many acceptors.
std::vector<ServerSet> quorumsOf(const World& world, int size);

// As in the diagrams, with labels: "A1", "x", "x (1.P1)".
std::string acceptorName(const World& world, ServerId server);
std::string acceptorNames(const World& world, ServerSet servers);
std::string valueText(const World& world, Symbol value);
std::string voteText(const World& world, const Vote& vote);
// "2.P1 is higher than the promised ballot, 1.P2."
std::string compareWithPromise(const World& world, const Ballot& ballot,
                               const Ballot& promised);

// These add to the last row.
Item& addCell(Sheet& sheet, std::size_t column, std::string id,
              std::string label, std::string answer);
Item& addGiven(Sheet& sheet, std::size_t column, std::string value);
// Keeps the options sorted, so that their order reveals nothing.
void addOption(std::vector<Option>& options, const std::string& value);
std::nullopt_t fail(std::string& error, const char* message);

std::optional<Sheet> buildTrace(const Request& request, std::string& error);
std::optional<Sheet> buildGranted(const Request& request, std::string& error);
std::optional<Sheet> buildValues(const Request& request, std::string& error);
std::optional<Sheet> buildBoardValues(const Request& request,
                                      std::string& error);
std::optional<Sheet> buildChosen(const Request& request, std::string& error);
std::optional<Sheet> buildLog(const Request& request, std::string& error);
std::optional<Sheet> buildMembers(const Request& request, std::string& error);
std::optional<Sheet> buildClosed(const Request& request, std::string& error);
std::optional<Sheet> buildPossible(const Request& request, std::string& error);
std::optional<Sheet> buildProposal(const Request& request, std::string& error);
std::optional<Sheet> buildNode(const Request& request, std::string& error);

// Continues both scripts, which so far hold only the node's decision.
Consequence findConsequence(Consequence decisions, ServerId node, Timeline& run,
                            const Catalog& catalog);

void addRoles(Registry& registry);
void addTo(Registry& registry);

}  // namespace lockstep::exercises::paxos
