// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodes/reply_chains.h"

#include <chrono>
#include <string>

#include "base/message.h"
#include "base/text.h"
#include "maelstrom/world.h"

namespace lockstep::nodes {

std::optional<Verdict> ReplyChains::observe(const Timeline& timeline) {
    constexpr std::size_t maxLength = 1000;
    constexpr auto shortTime = std::chrono::seconds(2);
    // A node that serves requests one after another links their messages into one chain.
    constexpr std::size_t messagesPerRequest = 10;

    const Action action = timeline.actionAt(timeline.step());
    if (action.verb != Verb::deliver) return std::nullopt;
    const auto& before = timeline.before().as<maelstrom::World>();
    const auto& after = timeline.world().as<maelstrom::World>();
    const auto& packet = *before.cluster.find(action.n);
    if (packet.body.route != maelstrom::Route::peer) return std::nullopt;

    const Chain fresh{0, timeline.time(), after.clients.requests.size()};
    const auto known = chains_.extract(action.n);
    Chain chain = known ? known.mapped() : fresh;
    // Passing a token around forever is a valid protocol, so only replies count.
    const bool isReply = after.text(packet.body.type) == "error" ||
                         after.text(packet.body.line).find("\"in_reply_to\"") != std::string::npos;
    if (isReply && ++chain.length == maxLength) {
        if (fresh.start - chain.start < shortTime &&
            (fresh.requests - chain.requests) * messagesPerRequest < maxLength) {
            const std::string& node = after.setup->name(packet.to);
            return Verdict{
                Verdict::Kind::programError,
                timeline.step(),
                timeline.time(),
                -1,
                node,
                text::message("{node} is in a message loop: {count} replies in a row each caused "
                              "the next, and the last is '{type}'; do not reply to a reply, or "
                              "wait before sending again",
                              {{"node", node},
                               {"count", text::grouped(maxLength)},
                               {"type", after.text(packet.body.type)}})};
        }
        chain = fresh;
    }
    for (MessageId id = before.cluster.nextMessage; id < after.cluster.nextMessage; ++id)
        chains_[id] = chain;
    return std::nullopt;
}

}  // namespace lockstep::nodes
