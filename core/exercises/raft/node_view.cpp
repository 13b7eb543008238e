// SPDX-License-Identifier: GPL-3.0-or-later
// What a server knows when it decides.
#include "base/message.h"
#include "base/text.h"
#include "exercises/raft/node.h"

namespace lockstep::exercises::raft {
namespace {

NodeView::Field& showField(Sheet& sheet, std::string_view name,
                           std::string_view value = {}) {
    NodeView::Field& field = sheet.node.state.emplace_back();
    field.name = name;
    field.value = value;
    for (const Item& item : sheet.items)
        if (item.label == name) field.item = item.column;
    return field;
}

void showProgress(Sheet& sheet, const ServerStep& step, const Setup& setup) {
    const Server& node = step.before;
    const std::string suffix = '[' + setup.label(step.sender) + ']';
    const auto& peer = node.peers[step.sender.index];
    showField(sheet, "nextIndex" + suffix, std::to_string(peer.nextIndex));
    showField(sheet, "matchIndex" + suffix, std::to_string(peer.matchIndex));
    if (!step.message) return;
    NodeView::Field& others = showField(sheet, "matchIndex");
    for (const ServerId id : node.configuration.voters()) {
        if (id == node.id || id == step.sender) continue;
        others.headings.push_back(setup.label(id));
        others.cells.push_back(std::to_string(node.peers[id.index].matchIndex));
    }
}

void showState(Sheet& sheet, const ServerStep& step, const Setup& setup) {
    const Server& node = step.before;
    const Index last = node.log.lastIndex();
    NodeView& view = sheet.node;
    view.name = setup.label(node.id);
    view.role = roleName(node.role);
    std::vector<std::string> votes;
    for (const ServerId id : node.configuration.voters()) {
        if (id != node.id) view.others.push_back(setup.label(id));
        if (node.votesGranted.contains(id)) votes.push_back(setup.label(id));
    }
    const bool usesProgress =
        step.input<AppendReply>() || step.is(RaftVerb::heartbeat);
    showField(sheet, "currentTerm", std::to_string(node.currentTerm));
    if (!showField(sheet, "role", view.role).item) view.state.pop_back();
    if (!showField(sheet, "votedFor", voteOf(node, setup)).item && usesProgress)
        view.state.pop_back();
    if (node.role == protocol::Role::candidate)
        showField(sheet, "votes from", text::join(votes, ", "));
    NodeView::Field& log = showField(sheet, "log", last == 0 ? "none" : "");
    log.cells = termsOf(node.log);
    log.colorsCells = true;
    for (Index index = 1; index <= last; ++index)
        log.headings.push_back(std::to_string(index));
    showField(sheet, "commitIndex", std::to_string(node.commitIndex));
    if (usesProgress) showProgress(sheet, step, setup);
    if (!showField(sheet, "election timer",
                   step.message ? "running" : "expired")
             .item)
        view.state.pop_back();
}

void showMessages(Sheet& sheet, const ServerStep& step, const Setup& setup) {
    NodeView& view = sheet.node;
    view.input.title = step.title();
    if (step.message) {
        view.input.peer = setup.label(step.sender);
        view.caption = text::message(
            "{sender}'s {message} arrives.",
            {{"sender", view.input.peer}, {"message", view.input.title}});
    } else if (step.action.verb == Verb::crash) {
        view.input.title = "Crash and restart";
        view.caption = "This was your state just before the crash.";
    } else {
        view.caption = step.is(RaftVerb::request)
                           ? "A client's command arrives."
                           : "Your timer expires.";
    }
    for (const Item& item : sheet.items) {
        if (item.row != NodeView::replyRow) continue;
        view.reply.title = item.id == "reply" ? "Your reply" : "You send";
        if (item.id != "send") view.reply.peer = setup.label(step.sender);
        view.reply.fields.push_back({item.label, "", item.column});
    }
}

}  // namespace

void completeView(Sheet& sheet, const ServerStep& step, const Timeline& run) {
    showState(sheet, step, run.setup());
    showMessages(sheet, step, run.setup());
    const Timer& timer = step.before.electionTimer;
    if (step.is(RaftVerb::timeout)) {
        sheet.node.timeLeft = 0;
    } else if (timer.running) {
        sheet.node.timeLeft =
            static_cast<double>((timer.due - run.timeAt(step.number)).count()) /
            static_cast<double>((timer.due - timer.started).count());
    }
}

}  // namespace lockstep::exercises::raft
