// SPDX-License-Identifier: GPL-3.0-or-later
// Raft's space-time diagram as a figure, with the paper's names and a lane for the client.
#include <fmt/format.h>

#include <utility>

#include "figures/kit/owner_ink.h"
#include "figures/kit/sequence_story.h"
#include "figures/raft/scene.h"
#include "raft/events.h"

namespace lockstep::figures::raft {
namespace {

std::string storyEntries(const protocol::World& world, const protocol::Entry& last,
                         std::size_t count) {
    const std::string command = count == 1 ? commandWords(world, last) : "";
    return command.empty() ? text::count(count, "entry", "entries") : command;
}

void styleStoryMessage(SequenceMessage& message, const MessageView& view, const AnyWorld& any) {
    const auto& world = any.as<protocol::World>();
    const protocol::Message& body = world.cluster.find(view.id)->body;
    const auto reply = [&](bool isYes, const char* yes, const char* no) {
        message.name = storyText("SERVER.votes", isYes ? yes : no);
        message.isReply = true;
        message.isRejection = !isYes;
    };
    const bool answersHeartbeat = std::exchange(message.isHeartbeat, false);
    // An election's messages have their candidate's color, and all others are neutral.
    message.ink = std::holds_alternative<protocol::RequestVote>(body) ? ownerInk(view.from.index)
                  : std::holds_alternative<protocol::VoteReply>(body) ? ownerInk(view.to.index)
                                                                      : Ink::follower;
    if (const auto* request = std::get_if<protocol::RequestVote>(&body)) {
        message.name = request->preVote ? "PreVote" : "RequestVote";
    } else if (const auto* vote = std::get_if<protocol::VoteReply>(&body)) {
        reply(vote->granted, vote->preVote ? "pre-vote" : "vote", "deny");
    } else if (const auto* append = std::get_if<protocol::AppendEntries>(&body)) {
        message.isHeartbeat = append->entries.empty();
        message.name = message.isHeartbeat ? "Heartbeat" : "AppendEntries";
        if (!message.isHeartbeat)
            message.contents = storyText(
                "SERVER.log", storyEntries(world, append->entries.back(), append->entries.size()));
    } else if (const auto* ack = std::get_if<protocol::AppendReply>(&body)) {
        reply(ack->success, "ack", "reject");
        message.isHeartbeat = answersHeartbeat && ack->success;
    } else if (std::holds_alternative<protocol::SnapshotReply>(body)) {
        reply(true, "ack", "");
    } else {
        message.name =
            std::holds_alternative<protocol::TimeoutNow>(body) ? "TimeoutNow" : "InstallSnapshot";
    }
}

// A leader responds to a command once it is committed (§5.3).
void addStoryCommit(SequenceEvent& event, const protocol::Server& before,
                    const protocol::Server& leader) {
    std::size_t replicas = 0;
    for (const ServerId id : leader.configuration.voters())
        if (id == leader.id || leader.peers[id.index].matchIndex >= leader.commitIndex) ++replicas;
    event.state = {{storyText("SERVER.commit", "committed")},
                   {storyText("SERVER.commit", fmt::format("{} of {}", replicas,
                                                           leader.configuration.voters().size()))}};
    event.ink = Ink::leader;
    for (auto index = leader.commitIndex; index > before.commitIndex && leader.log.stores(index);
         --index) {
        const protocol::Entry& entry = leader.log[index];
        if (entry.term == leader.currentTerm && entry.command != Symbol::none)
            event.response = "OK";
    }
}

// The most important change of the step.
void addStoryState(SequenceEvent& event, const StepOf<protocol::World>& step) {
    const ServerId id = serverAt(event.lane);
    const protocol::Server& before = step.before.server(id);
    const protocol::Server& after = step.after.server(id);
    const auto show = [&](std::string_view fact, const std::string& what,
                          const std::string& detail) {
        event.state = {{storyText(fact, what)}, {storyText(fact, detail)}};
    };
    const bool isLeader = after.role == protocol::Role::leader;
    const bool isNewTerm = after.currentTerm != before.currentTerm;
    const std::string term = termWords(after.currentTerm);
    const protocol::Index changed = protocol::Log::firstDifference(before.log, after.log);
    if (after.votedFor && after.votedFor != id &&
        (isNewTerm || after.votedFor != before.votedFor)) {
        show("SERVER.voted", "votes for " + step.label(*after.votedFor), term);
    } else if (!isLeader && after.log.stores(changed)) {
        show("SERVER.log", before.log.stores(changed) ? "overwrites" : "appends",
             before.log.stores(changed) ? fmt::format("from index {}", changed)
                                        : storyEntries(step.after, after.log[changed],
                                                       after.log.lastIndex() - changed + 1));
    } else if (after.role != before.role || isNewTerm) {
        show("SERVER.role", roleWord(step.after, id), term);
        if (isLeader) event.ink = Ink::leader;
    } else if (after.log.snapshotIndex() != before.log.snapshotIndex()) {
        show("SERVER.snapshot", "snapshot", fmt::format("to index {}", after.log.snapshotIndex()));
    } else if (after.commitIndex > before.commitIndex) {
        if (isLeader) return addStoryCommit(event, before, after);
        show("SERVER.commit", "commits", fmt::format("index {}", after.commitIndex));
    }
}

void styleStoryStep(SequenceEvent& event, const Moment& moment, const Action& action) {
    const StepOf<protocol::World> step(moment);
    const Setup& setup = *step.after.setup;
    const auto& kinds = protocol::events;
    addStoryState(event, step);
    for (const Event& one : step.events) {
        if (one.kind == &kinds.voteGranted) event.answer = SequenceEvent::Answer::granted;
        if (one.kind == &kinds.voteDenied) event.answer = SequenceEvent::Answer::denied;
        const bool isRead = one.kind == &kinds.readAsked || one.kind == &kinds.readRefused ||
                            one.kind == &kinds.readAnswered;
        const bool isWrite =
            one.kind == &kinds.requestAccepted || one.kind == &kinds.requestRefused;
        if ((isRead || isWrite) && isTopicVerb(action.verb))
            event.request = storyText({}, (isRead ? "read " : "") +
                                              toText(one.field(isRead ? "key" : "command"), setup))
                                .text;
        if (one.kind == &kinds.requestRefused || one.kind == &kinds.readRefused)
            event.response = "rejected";
        if (one.kind == &kinds.requestAnswered) {
            event.request = "retry";
            event.response = "OK";
        }
        if (one.kind != &kinds.readAnswered) continue;
        const Symbol value = step.after.server(serverAt(event.lane)).readValue;
        event.response = storyText(
            "SERVER.read", value == Symbol::none ? "none" : setup.label(setup.symbols.text(value)));
    }
}

Ink voteHolder(const AnyWorld& any, ServerId id) {
    const auto& world = any.as<protocol::World>();
    const protocol::Server& server = world.server(id);
    if (server.role == protocol::Role::leader && !isStaleLeader(world, server)) return Ink::leader;
    return server.votedFor ? ownerInk(server.votedFor->index) : Ink();
}

void styleStoryLanes(Sequence& story, const AnyWorld& any) {
    const auto& world = any.as<protocol::World>();
    std::vector<bool> changesRole(story.lanes.size());
    for (const SequenceEvent& event : story.events) {
        for (const SequenceText& line : event.state)
            for (const Spoiler& spoiler : line.text.spoilers)
                if (spoiler.fact == "SERVER.role") changesRole[event.lane] = true;
    }
    // A server that leads throughout is named as the leader, next to the client.
    for (const protocol::Server& server : world.servers) {
        const std::size_t lane = server.id.index;
        if (server.role != protocol::Role::leader || changesRole[lane] || !any.up(server.id))
            continue;
        story.lanes[lane].notes = {{revealing("SERVER.role", "leader"), Ink::leader}};
        std::erase(story.rows, lane);
        story.rows.insert(story.rows.begin(), lane);
    }
}

}  // namespace
}  // namespace lockstep::figures::raft

lockstep::figures::SequenceStyle lockstep::figures::raftStory() {
    return {.message = raft::styleStoryMessage,
            .lanes = raft::styleStoryLanes,
            .step = raft::styleStoryStep,
            .tint = raft::voteHolder,
            .tintFact = raft::votedFact,
            .tintLegend = "who has its vote"};
}
