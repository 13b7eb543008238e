// SPDX-License-Identifier: GPL-3.0-or-later
#include "exercises/raft/node.h"
#include "exercises/raft/tables.h"
#include "kernel/words.h"

namespace lockstep::exercises::raft {
namespace {

std::vector<std::string> suggestServers(const Request& request) {
    std::vector<std::string> names;
    for (const Server& node : finalWorld(request).servers)
        names.push_back(quotedWord(request.run.setup().name(node.id)));
    return names;
}

std::vector<std::string> suggestFollowers(const Request& request) {
    const auto names = suggestServers(request);
    std::vector<std::string> pairs;
    for (const Server& node : finalWorld(request).servers) {
        for (std::size_t at = 0; at < node.peers.size(); ++at)
            if (at != node.id.index)
                pairs.push_back(names[node.id.index] + ' ' + names[at]);
    }
    return pairs;
}

constexpr Exercise raftExercises[] = {
    {"raft", "log", "FOLLOWER [FIRST-INDEX]",
     "Fill in the follower's log after these events.", false, buildLog,
     suggestServers},
    {"raft", "appends", "FOLLOWER",
     "Fill in the follower's log after each request.", false, buildAppends,
     suggestServers},
    {"raft", "progress", "LEADER FOLLOWER",
     "Fill in each reply, and the leader's indexes after it.", false,
     buildProgress, suggestFollowers},
    {"raft", "states", "[SERVER...]",
     "Fill in each server's term, vote and role after these events.", false,
     buildStates},
    {"raft", "committed", "LEADER",
     "Mark the entries that the leader knows to be committed.", true,
     buildCommitted, suggestServers},
    {"raft", "votes", "CANDIDATE", "Mark the servers that grant their votes.",
     true, buildVotes, suggestServers},
    {"raft", "electable", "",
     "Mark every server that could win the next election.", true,
     buildElectable},
    {"raft", "node", "SERVER [FOLLOWER|votedFor]",
     "You are this server. What do you do?", false, buildNode, suggestServers},
};

}  // namespace

void addTo(Registry& registry) {
    for (const Exercise& exercise : raftExercises)
        registry.exercises.push_back(exercise);
    registry.roles.push_back(serverRole());
}

}  // namespace lockstep::exercises::raft
