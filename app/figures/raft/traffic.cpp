// SPDX-License-Identifier: GPL-3.0-or-later
// What flies between the servers, and the votes that find room beside them.
#include "figures/raft/scene.h"

namespace lockstep::figures::raft {
namespace {

constexpr int votesInRow = 5;

PacketLook lookOf(const protocol::Message& message) {
    if (const auto* vote = std::get_if<protocol::VoteReply>(&message))
        return vote->granted ? PacketLook::yes : PacketLook::no;
    if (const auto* reply = std::get_if<protocol::AppendReply>(&message))
        return reply->success ? PacketLook::yes : PacketLook::no;
    if (std::holds_alternative<protocol::SnapshotReply>(message)) return PacketLook::yes;
    return PacketLook::request;
}

// Heartbeats and their answers are many and say little.
int rankOf(const protocol::Message& message) {
    if (const auto* append = std::get_if<protocol::AppendEntries>(&message))
        return append->entries.empty() ? 3 : 1;
    if (const auto* reply = std::get_if<protocol::AppendReply>(&message))
        return reply->success ? 2 : 1;
    return 1;
}

// A vote request also names its term unless the graph is cramped.
Phrase labelFitting(const Scene& scene, const protocol::Message& message) {
    const auto* request = std::get_if<protocol::RequestVote>(&message);
    if (!request) return labelOf(scene.after, message);
    const Phrase term = "term " + revealing(termFact, std::to_string(request->term), "?");
    const Phrase full = request->preVote ? "could I win " + term + '?' : "vote for me? " + term;
    return scene.voteMargin() > 0 && !scene.crowded() ? full : labelOf(scene.after, message);
}

Vote voteOf(const Scene& scene, ServerId voter, ServerId candidate) {
    const protocol::Server& server = scene.after.server(candidate);
    if (server.votesGranted.contains(voter)) return Vote::granted;
    if (server.votesDenied.contains(voter)) return Vote::denied;
    for (const FlyingPacket& packet : scene.after.cluster.packets) {
        const auto* reply = std::get_if<protocol::VoteReply>(&packet.body);
        const protocol::Term asked = server.currentTerm + (reply && reply->preVote ? 1 : 0);
        if (reply && packet.from == voter && packet.to == candidate && reply->term == asked)
            return Vote::coming;
    }
    return Vote::open;
}

// A row of dots or more, and the words below.
double heightOf(const VoteCount& count) {
    return 17 + votePitch * ((count.voters.size() + votesInRow - 1) / votesInRow);
}

// Where a tally may go, relative to its server; the best first.
std::vector<Point> spotsForVotes(const Scene& scene, ServerId id, Size size) {
    const double dx = scene.timerRadius() + 8 + size.width / 2;
    const double dy = scene.timerRadius() + 18 + size.height / 2;
    const double outwards =
        scene.place(id).x >= scene.graph.boxOf(id.index).center().x - 1 ? 1 : -1;
    return {{outwards * dx, 0},
            {-outwards * dx, 0},
            {outwards * dx, 22},
            {outwards * dx, -22},
            {-outwards * dx, 22},
            {-outwards * dx, -22},
            {outwards * dx * 0.8, -dy * 0.8},
            {0, dy},
            {0, -dy + 12},
            {-outwards * dx * 0.8, -dy * 0.8},
            {outwards * dx * 0.8, dy * 0.8},
            {-outwards * dx * 0.8, dy * 0.8}};
}

void wishForVotes(const Scene& scene, ServerId id, std::vector<Label>& labels) {
    const protocol::Server& server = scene.after.server(id);
    const bool asks = server.role == protocol::Role::precandidate;
    if (!scene.after.up(id) || !(asks || server.role == protocol::Role::candidate)) return;
    const std::vector<VoteCount> counts = votesOf(scene.after, id);
    const char* const what = asks ? " pre-votes" : " votes";
    // Without a margin of its own, a tally does not spell out the majority; the dots show it.
    const auto textOf = [&](const VoteCount& count) {
        if (counts.size() > 1 || (asks && scene.voteMargin() > 0)) return count.words + what;
        const int votes = (server.votesGranted & count.voters).size();
        if (asks) return text::count(votes, "pre-vote");
        const std::string needed = std::to_string(scene.after.quorum(count.voters));
        return text::count(votes, "vote") +
               (scene.voteMargin() > 0 ? ", " + needed + " needed" : "");
    };
    Size size{0, 0};
    for (const VoteCount& count : counts) {
        const int columns = std::min(count.voters.size(), votesInRow);
        const double words = textWidth(textOf(count), size::small, Weight::semibold);
        const double dots = votePitch * (columns - 1) + 2 * voteRadius + 1.6;
        size.width = std::max({size.width, dots + 4, words + 4});
        size.height += heightOf(count);
    }

    Label label;
    label.rank = 0;
    label.wish.size = size;
    label.wish.anchors = {scene.place(id)};
    // In a crowd the count stands below the server, and dots below messages would say nothing.
    if (scene.crowded()) label.wish.leastGap = 2 * voteRadius;
    label.wish.spots = spotsForVotes(scene, id, size);
    const std::string& name = scene.name(id);
    const Phrase tally = revealing(votesFact, ": " + voteWords(scene.after, id));
    label.mark = markAt({"votes", name}, Role::decoration, Layer::labels, {},
                        (asks ? "Pre-votes for " : "Votes for ") + scene.label(id) + tally + '.');
    label.mark.of = {"server", name};
    // The outline of a side may run below it.
    if (scene.after.cluster.partitioned)
        label.mark.add("plate", Box{around({}, size), 5}, filled(Ink::ground));
    Point corner{-size.width / 2 + 2, -size.height / 2};
    for (std::size_t set = 0; set < counts.size(); ++set) {
        const std::string key = set == 0 ? "" : "old-";
        const std::size_t firstDot = label.mark.parts.size();
        int i = 0;
        for (const ServerId voter : counts[set].voters) {
            const Point at{voteRadius + votePitch * (i % votesInRow),
                           voteRadius + 2 + votePitch * (i / votesInRow)};
            addVote(label.mark, key + scene.name(voter), voteOf(scene, voter, id), corner + at);
            ++i;
        }
        for (std::size_t dot = firstDot; dot < label.mark.parts.size(); ++dot)
            label.mark.parts[dot].reveals = votedFact;
        corner.y += heightOf(counts[set]);
        label.mark
            .write(key + "count", textOf(counts[set]), corner + Point{0, -4}, size::small,
                   Weight::semibold, Ink::muted)
            .reveals = votesFact;
    }
    labels.push_back(std::move(label));
}

}  // namespace

void addVote(Mark& mark, const std::string& key, Vote vote, Point at) {
    const Circle dot{at, voteRadius};
    switch (vote) {
        case Vote::granted:
            mark.add(key, dot, outlined(Ink::candidate, Ink::candidate, 1.6));
            break;
        case Vote::denied:
            mark.add(key, dot, outlined(Ink::no.soft(), Ink::no, 1.6));
            mark.add(key + "-no", crossGlyph(at, 6.5), stroked(Ink::no, 1.5));
            break;
        case Vote::coming:
            mark.add(key, dot, outlined(Ink::ground, Ink::candidate, 1.6, Dash::dashed));
            break;
        case Vote::open: mark.add(key, dot, outlined(Ink::ground, Ink::down, 1.4)); break;
    }
}

GraphTraffic stillTraffic(const Moment& moment, const Scene& scene) {
    return trafficOf(
        moment, [&](const AnyWorld& world, const MessageView& view, GraphMessage& message) {
            const FlyingPacket& packet = *world.as<protocol::World>().cluster.find(view.id);
            message.look = lookOf(packet.body);
            message.label = labelOf(scene.after, packet.body);
            message.rank = rankOf(packet.body);
            message.description = wordsOf(scene.after, packet).sentence();
            const auto* reply = std::get_if<protocol::AppendReply>(&packet.body);
            if (reply && reply->success) message.label = "ack";
            if (const auto* request = std::get_if<protocol::RequestVote>(&packet.body)) {
                message.label = request->preVote ? "PreVote" : "RequestVote";
                message.ink = Ink::candidate;
            } else if (const auto* append = std::get_if<protocol::AppendEntries>(&packet.body)) {
                message.ink = scene.inks.of(append->term);
                if (append->entries.size() == 1 && append->entries.front().command != Symbol::none)
                    message.label = commandWords(scene.after, append->entries.front());
            }
        });
}

GraphTraffic clusterTraffic(const Moment& moment, const Scene& scene) {
    const auto style = [&](const AnyWorld& world, const MessageView& view, GraphMessage& message) {
        const FlyingPacket& packet = *world.as<protocol::World>().cluster.find(view.id);
        const MessageWords words = wordsOf(scene.after, packet);
        message.look = lookOf(packet.body);
        message.label = labelFitting(scene, packet.body);
        message.rank = rankOf(packet.body);
        message.description = words.sentence();
        message.tip = words.tip(packet.sent, packet.due, packet.id);
    };
    GraphTraffic traffic = trafficOf(moment, style);
    for (std::size_t i = 0; i < scene.size(); ++i)
        wishForVotes(scene, serverAt(i), traffic.labels);
    return traffic;
}

}  // namespace lockstep::figures::raft
