// SPDX-License-Identifier: GPL-3.0-or-later
#include "exercises/raft/steps.h"

#include "base/message.h"

namespace lockstep::exercises::raft {

Term ServerStep::inputTerm() const {
    if (!message) return before.currentTerm;
    return std::visit([](const auto& body) { return body.term; }, *message);
}

bool ServerStep::accepted() const {
    for (const auto& packet : sent) {
        if (const auto* vote = std::get_if<VoteReply>(&packet.body))
            return vote->granted;
        if (const auto* reply = std::get_if<AppendReply>(&packet.body))
            return reply->success;
    }
    return false;
}

const char* ServerStep::title() const {
    static constexpr const char* titles[] = {
        "RequestVote",         "RequestVote reply", "AppendEntries",
        "AppendEntries reply", "InstallSnapshot",   "InstallSnapshot reply",
        "TimeoutNow"};
    if (message) return titles[message->index()];
    if (is(RaftVerb::timeout)) return "Election timeout";
    if (is(RaftVerb::heartbeat)) return "Heartbeat timeout";
    if (action.verb == Verb::crash) return "Crash";
    return action.verb == Verb::restart ? "Restart" : "Client request";
}

std::vector<ServerStep> stepsAt(const Request& request, ServerId server) {
    std::vector<ServerStep> steps;
    const auto visit = [&](Step number, const AnyWorld& from,
                           const AnyWorld& to, const Events&) {
        if (server.index >= from.serverCount()) return;
        const auto& before = from.as<World>();
        const auto& after = to.as<World>();
        const Action action = request.run.actionAt(number);
        const auto* packet = action.verb == Verb::deliver
                                 ? before.cluster.find(action.n)
                                 : nullptr;
        const bool arrives = packet && packet->to == server &&
                             from.up(server) &&
                             from.reaches(packet->from, server);
        const bool isLocal = isTopicVerb(action.verb) ||
                             action.verb == Verb::crash ||
                             action.verb == Verb::restart;
        if (!arrives && !(isLocal && action.a == server)) return;
        ServerStep& step = steps.emplace_back();
        step.number = number;
        step.action = action;
        if (packet) step.message = packet->body;
        step.sender = packet ? packet->from : server;
        step.before = before.server(server);
        step.after = after.server(server);
        for (const auto& sent : after.cluster.packets)
            if (sent.id > from.messagesSent()) step.sent.push_back(sent);
    };
    if (request.start < request.run.step())
        request.run.visitSteps(request.start + 1, request.run.step(), visit);
    return steps;
}

std::optional<ServerId> serverArgument(const Request& request, std::size_t at,
                                       std::string& error) {
    const Setup& setup = request.run.setup();
    if (at < request.arguments.size()) {
        const auto id = setup.find(request.arguments[at]);
        if (id && id->index < request.run.world().serverCount()) return id;
    }
    error = text::message(
        "argument {number} of this exercise must be a server, such as {name}",
        {{"number", at + 1}, {"name", setup.name({0})}});
    return {};
}

std::vector<std::string> termsOf(const Log& log) {
    std::vector<std::string> terms;
    for (Index index = log.firstIndex(); index <= log.lastIndex(); ++index)
        terms.push_back(std::to_string(log.termAt(index)));
    return terms;
}

std::string voteOf(const Server& server, const Setup& setup) {
    return server.votedFor ? setup.label(*server.votedFor) : "none";
}

int knownReplicas(const Server& leader, Index index) {
    int count = 0;
    for (const ServerId id : leader.configuration.voters())
        if (id == leader.id || leader.peers[id.index].matchIndex >= index)
            ++count;
    return count;
}

}  // namespace lockstep::exercises::raft
