// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/frame_traits.h"

namespace lockstep::figures {

FrameTraits frameTraitsOf(std::string_view topic) {
    if (topic == "clocks")
        return {.drawsOwnEvents = true, .localEvent = "clocks.event", .drawsGivens = true};
    if (topic == "ring")
        return {.drawsGivens = true, .drawnSettings = {"vnodes", "keys", "key-positions"}};
    if (topic == "observe") return {.drawsGivens = true};
    return {.numbersMessages = topic == "queue",
            .hasBallots = topic == "paxos",
            .hasServerWeights = topic == "balance"};
}

std::string_view worksheetQuestion(std::string_view topic, std::string_view panel) {
    struct Question {
        std::string_view topic;  // empty for any
        std::string_view panel;  // likewise
        std::string_view text;
    };
    constexpr Question questions[] = {
        {"", "space-time", "What belongs in each numbered blank?"},
        {"", "quorums", "Which servers are in each quorum, and where do the quorums overlap?"},
        {"raft", "cluster", "What is each server's term and role?"},
        {"raft", "logs", "What does each server's log contain?"},
        {"paxos", "ballots", "What belongs in each numbered blank?"},
        {"paxos", "board", "Which cells hold a vote, and for which value? Which cells are closed?"},
        {"paxos", "cluster", "What has each acceptor promised and accepted?"},
        {"paxos", "acceptors", "What has each acceptor promised and accepted?"},
        {"paxos", "slots", "What has each acceptor accepted in each slot?"},
        {"balance", "servers", "Which requests are open at each server?"},
        {"balance", "picks", "Which server gets each request?"},
        {"breaker", "trace",
         "What does the breaker do with each call, and what state is it in afterward?"},
        {"breaker", "graph", "What state is the breaker in?"},
        {"breaker", "states", "What state is the breaker in?"},
        {"ring", "ring", "Which server owns each key?"},
        {"ring", "owners", "Which server owns each key?"},
        {"clocks", "", "What is the timestamp of each event?"}};
    for (const Question& question : questions) {
        if ((question.topic.empty() || question.topic == topic) &&
            (question.panel.empty() || question.panel == panel))
            return question.text;
    }
    return "What belongs in each blank?";
}

}  // namespace lockstep::figures
