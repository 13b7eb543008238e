// SPDX-License-Identifier: GPL-3.0-or-later
// Reads what one Raft server received and did during a question's outcome.
#pragma once

#include "exercises/registry.h"
#include "raft/decision.h"

namespace lockstep::exercises::raft {

namespace protocol = lockstep::raft;
using protocol::AppendEntries;
using protocol::AppendReply;
using protocol::Index;
using protocol::Log;
using protocol::RaftVerb;
using protocol::RequestVote;
using protocol::Server;
using protocol::Term;
using protocol::VoteReply;
using protocol::World;

struct ServerStep {
    Step number = 0;
    Action action;
    std::optional<protocol::Message> message;
    ServerId sender;
    Server before;
    Server after;
    std::vector<Packet<protocol::Message>> sent;

    template <class Body>
    const Body* input() const {
        return message ? std::get_if<Body>(&*message) : nullptr;
    }
    bool is(RaftVerb verb) const {
        return action.verb == topicAction(verb).verb;
    }
    // The message's term, or the server's own if there is no message.
    Term inputTerm() const;
    // Whether the server granted a vote or accepted an AppendEntries.
    bool accepted() const;
    const char* title() const;  // "RequestVote", "Election timeout"
};

std::vector<ServerStep> stepsAt(const Request& request, ServerId server);

inline const World& finalWorld(const Request& request) {
    return request.run.world().as<World>();
}
inline bool isLeader(const Server& server) {
    return server.role == protocol::Role::leader;
}

// The server that an argument names. Sets `error` if there is none.
std::optional<ServerId> serverArgument(const Request& request, std::size_t at,
                                       std::string& error);

std::vector<std::string> termsOf(const Log& log);
std::string voteOf(const Server& server, const Setup& setup);
// How many voters the leader knows to store an entry, including itself.
int knownReplicas(const Server& leader, Index index);

}  // namespace lockstep::exercises::raft
