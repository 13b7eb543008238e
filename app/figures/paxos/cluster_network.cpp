// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster panel as a node graph. Its nodes are the proposers, acceptors and learners, in order.
#include <fmt/format.h>

#include <algorithm>

#include "figures/paxos/cluster.h"
#include "paxos/text.h"

namespace lockstep::figures::paxos {
namespace {

std::size_t nodeOf(const protocol::World&, const protocol::Proposer& role) { return role.number; }
std::size_t nodeOf(const protocol::World& world, const protocol::Acceptor& role) {
    return world.proposers.size() + role.number;
}
std::size_t nodeOf(const protocol::World& world, const protocol::Learner& role) {
    return world.proposers.size() + world.acceptors.size() + role.number;
}

class ClusterGraph {
public:
    explicit ClusterGraph(ClusterScene& scene)
        : scene_(scene), world_(scene.after), layout_(scene.layout) {
        graph_.area = layout_.area;
        graph_.shape = GraphShape::columns;
        graph_.spacing = 0;
        graph_.countedNoun = "acceptor";
        addColumn(world_.proposers, layout_.proposers, 0);
        addColumn(world_.acceptors, layout_.acceptors, 1);
        addColumn(world_.learners, layout_.learners, 2);
        if (world_.cluster.partitioned) separate();
        graph_.linkKind = [this](std::size_t a, std::size_t b) {
            return graph_.nodes[a].tier + 1 == graph_.nodes[b].tier ? LinkKind::plain
                                                                    : LinkKind::none;
        };
        // The links of an idle proposer are faint. They stay, so that they can be cut.
        graph_.decorateLink = [this](std::size_t a, std::size_t, Mark& link) {
            if (a < firstAcceptor() && !world_.proposers[a].isTrying(world_.dials.multi) &&
                link.parts.size() == 1)
                link.parts.front().style.opacity = 0.25;
        };
        graph_.linkEnds = [this](std::size_t a, std::size_t b) {
            return a < firstAcceptor()
                       ? layout_.proposerEdge(a, b - firstAcceptor())
                       : layout_.learnerEdge(a - firstAcceptor(), b - firstLearner());
        };
    }

    void draw(Figure& figure, const Moment& moment) {
        traffic_ = trafficOf(
            moment, [&](const AnyWorld& world, const MessageView& view, GraphMessage& message) {
                const FlyingPacket& packet = *world.as<protocol::World>().cluster.find(view.id);
                styleGraphMessage(world_, packet, hasBriefLabels(), message);
                message.rank = isStale(packet) ? 2 : 1;
            });
        std::erase_if(traffic_.messages, [](const GraphMessage& message) {
            return message.state == GraphMessage::State::lost;
        });
        addLosses();
        ServerSet tagged;
        for (const NodeGraph::Node& node : graph_.nodes) {
            if (node.machine.slow <= 1 || tagged.contains(node.server)) continue;
            tagged.insert(node.server);
            traffic_.labels.push_back(
                labelBeside(node, fmt::format("{}: slow ×{}", node.name, node.machine.slow)));
        }
        const Figure outlines = outlineQuorums();
        drawGraph(figure, graph_, std::move(traffic_), [&] {
            figure.marks.insert(figure.marks.end(), outlines.marks.begin(), outlines.marks.end());
            addClusterNodes(figure, scene_);
        });
    }

private:
    std::size_t firstAcceptor() const { return world_.proposers.size(); }
    std::size_t firstLearner() const { return firstAcceptor() + world_.acceptors.size(); }

    // Dashed outlines are padded more, so that their edges never coincide with a solid one.
    Figure outlineQuorums() {
        std::vector<Footprint> acceptors;
        for (std::size_t i = 0; i < layout_.acceptors.size(); ++i) {
            const Rect node =
                around(layout_.acceptors[i], {2 * layout_.radius, 2 * layout_.radius});
            acceptors.push_back({united(node, layout_.cardOf(i)), 0.6 * layout_.radius});
        }
        const double padding =
            std::clamp((layout_.rowPitch - acceptors.front().rect.height) / 4, 2.0, 7.0);
        Figure outlines;
        for (const Quorum& quorum : quorumsOf(scene_)) {
            const Rect outline = addQuorumOutline(outlines, quorum, acceptors,
                                                  quorum.isDashed ? 2 * padding + 1 : padding,
                                                  grown(graph_.area, 3.5));
            if (!outline.isEmpty() && !quorum.title.empty())
                traffic_.labels.push_back(titleOf(quorum, outline));
        }
        return outlines;
    }

    Rect extentOf(int tier) const {
        const double radius = layout_.radius;
        const double top = radius + layout_.nameHeight;
        if (tier == 1)
            return {-radius, -top - 2, 2 * radius + layout_.card.width, top + radius + 4};
        if (layout_.isStacked) {
            return {-layout_.sideWidth / 2, -top - spaceAboveNode, layout_.sideWidth,
                    top + radius + spaceAboveNode + spaceBelowNode};
        }
        const double rim = radius + timerGap;
        const double width = layout_.sideWidth + 2 * rim + 4;
        return {tier == 0 ? rim - width : -rim, -top - timerGap, width, top + timerGap + rim};
    }

    template <class Roles>
    void addColumn(const Roles& roles, const std::vector<Point>& centers, int tier) {
        for (const auto& role : roles) {
            graph_.nodes.push_back({.name = scene_.name(role.server),
                                    .label = roleLabel(world_, role),
                                    .server = role.server,
                                    .machine = world_.cluster.machine(role.server),
                                    .radius = layout_.radius + 2,
                                    .extent = extentOf(tier),
                                    .tier = tier,
                                    .isCounted = tier == 1,
                                    .center = centers[role.number]});
        }
    }

    void separate() {
        const Rect& area = layout_.area;
        graph_.area = {area.x - groupInset, area.y + roleHeadingHeight, area.width + 2 * groupInset,
                       area.height - roleHeadingHeight};
        world_.dials.together ? separateBands() : separateGroups(graph_);
        auto node = graph_.nodes.begin();
        for (auto* column : {&layout_.proposers, &layout_.acceptors, &layout_.learners}) {
            for (Point& center : *column)
                center = (node++)->center;
        }
    }

    // Roles that share a server move with its band.
    void separateBands() {
        std::vector<NodeGraph::Node> roles = std::move(graph_.nodes);
        graph_.nodes = graphOf(world_, {}, 0).nodes;
        for (NodeGraph::Node& server : graph_.nodes)
            server.extent = layout_.bands[server.server.index];
        layOut(graph_);
        for (const NodeGraph::Node& server : graph_.nodes)
            layout_.bands[server.server.index] = moved(server.extent, server.center);
        for (NodeGraph::Node& role : roles)
            role.center = role.center + graph_.nodes[role.server.index].center;
        for (NodeGraph::Group& group : graph_.groups) {
            const int side = graph_.nodes[group.members.front()].machine.group;
            group.members.clear();
            for (std::size_t i = 0; i < roles.size(); ++i)
                if (roles[i].machine.group == side) group.members.push_back(i);
        }
        std::erase_if(graph_.groups, [](const auto& group) { return group.members.empty(); });
        graph_.nodes = std::move(roles);
    }

    // A loss stays visible while it is the last thing that the proposer's latest ballot did on that
    // edge, because it explains the missing reply.
    void addLosses() {
        ServerSet seen;
        for (auto attempt = scene_.attempts.rbegin(); attempt != scene_.attempts.rend();
             ++attempt) {
            const protocol::Proposer& proposer = world_.proposerOf(attempt->ballot);
            const bool isLatest = !seen.contains(proposer.server);
            seen.insert(proposer.server);
            for (const protocol::Acceptor& acceptor : world_.acceptors)
                addLossesAt(*attempt, proposer, acceptor, isLatest);
        }
    }

    void addLossesAt(const Attempt& attempt, const protocol::Proposer& proposer,
                     const protocol::Acceptor& acceptor, bool isLatest) {
        bool isLast = isLatest;
        for (const Rung rung : {Rung::accepted, Rung::accept, Rung::promise, Rung::prepare}) {
            const Leg& leg = attempt.of(rung)[acceptor.number];
            if (leg.delivery == Delivery::lost && (leg.lit || isLast)) {
                addLoss(proposer, acceptor, leg.refused ? "Reject" : messageName(rung),
                        rung == Rung::promise || rung == Rung::accepted);
            }
            isLast = isLast && leg.delivery == Delivery::absent;
        }
        for (const protocol::Learner& learner : world_.learners) {
            const Leg& leg = attempt.learns[acceptor.number][learner.number];
            if (leg.delivery == Delivery::lost && (leg.lit || &attempt == &scene_.attempts.back()))
                addLoss(acceptor, learner, messageName(Rung::accepted), false);
        }
    }

    template <class Left, class Right>
    void addLoss(const Left& left, const Right& right, const std::string& kind, bool isReply) {
        GraphMessage loss{{"lost", protocol::textOf(world_, left), protocol::textOf(world_, right)},
                          nodeOf(world_, left),
                          nodeOf(world_, right)};
        const auto isSame = [&](const GraphMessage& other) { return other.id == loss.id; };
        if (std::any_of(traffic_.messages.begin(), traffic_.messages.end(), isSame)) return;
        if (isReply) std::swap(loss.from, loss.to);
        loss.state = GraphMessage::State::lost;
        loss.label = kind;
        loss.description = fmt::format("The {} message between {} and {} was lost.", kind,
                                       roleLabel(world_, left), roleLabel(world_, right));
        traffic_.messages.push_back(std::move(loss));
    }

    // A label names the ballot only if there is room and there are ballots to tell apart.
    bool hasBriefLabels() const {
        protocol::Round rounds = 0;
        for (const protocol::Proposer& proposer : world_.proposers)
            rounds += proposer.ballot.round;
        return !layout_.isWide || (rounds <= 1 && !world_.dials.multi);
    }

    // Messages of a phase that is over, or to a node that is down, matter least.
    bool isStale(const FlyingPacket& packet) const {
        const protocol::Ballot& ballot = protocol::ballotOf(packet.body);
        const bool isPhaseOne = std::holds_alternative<protocol::Prepare>(packet.body) ||
                                std::holds_alternative<protocol::Promise>(packet.body);
        return !world_.up(packet.to) ||
               (isPhaseOne && !world_.proposerOf(ballot).isIn(protocol::Phase::preparing, ballot));
    }

    const ClusterScene& scene_;
    const protocol::World& world_;
    ClusterLayout& layout_;
    NodeGraph graph_;
    GraphTraffic traffic_;
};

}  // namespace

void styleGraphMessage(const protocol::World& world, const FlyingPacket& packet, bool isBrief,
                       GraphMessage& message) {
    if (protocol::isRequest(packet.body)) {
        message.from = nodeOf(world, *world.proposerOn(packet.from));
        message.to = nodeOf(world, *world.acceptorOn(packet.to));
    } else {
        const protocol::Learner* learner = world.learnerOn(packet.to);
        const bool isForLearner = learner && std::holds_alternative<protocol::Learn>(packet.body);
        message.from = nodeOf(world, *world.acceptorOn(packet.from));
        message.to =
            isForLearner ? nodeOf(world, *learner) : nodeOf(world, *world.proposerOn(packet.to));
        message.look =
            std::holds_alternative<protocol::Nack>(packet.body) ? PacketLook::no : PacketLook::yes;
    }
    const MessageWords words = wordsOf(world, packet);
    message.description = words.sentence();
    message.tip = words.tip(packet.sent, packet.due, packet.id);
    message.ink = messageInk(world, packet.body);
    message.label = messageLabel(world, packet.body, isBrief);
    message.sharesLabelAtReceiver = !protocol::isRequest(packet.body);
    message.isHollow = std::holds_alternative<protocol::Prepare>(packet.body);
    if (const auto* accept = std::get_if<protocol::Accept>(&packet.body))
        message.chip = chipOf(world, accept->proposal.value, valueFact);
    const auto* promise = std::get_if<protocol::Promise>(&packet.body);
    if (promise && promise->accepted.size() == 1)
        message.chip = chipOf(world, promise->accepted[0].value, acceptedFact);
}

void drawCluster(Figure& figure, const Moment& moment, ClusterScene scene) {
    ClusterGraph(scene).draw(figure, moment);
}

}  // namespace lockstep::figures::paxos
