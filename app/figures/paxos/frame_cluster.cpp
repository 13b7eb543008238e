// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster as a still picture. Proposers and learners are in the top row, and the acceptors are
// below them, each above its state.
#include <memory>

#include "figures/paxos/cluster.h"
#include "figures/paxos/frames.h"

namespace lockstep::figures::paxos {
namespace {

class FrameCluster {
public:
    FrameCluster(const Moment& moment, const Extent& extent, bool isBlank)
        : moment_(moment),
          world_(moment.after->as<protocol::World>()),
          state_(acceptorTable(world_, extent)),
          cellWidth_(state_.columns.back().width + 8),
          noteWidth_(std::max(36 + extent.ballotWidth,
                              52 + (world_.dials.multi ? 16 : extent.valueWidth))) {
        graph_.shape = GraphShape::rows;
        graph_.spacing = 8;
        graph_.countedNoun = "acceptor";
        graph_.isFrame = true;
        graph_.isBlank = isBlank;
        for (const protocol::Proposer& role : world_.proposers)
            include(roleLabel(world_, role), role.server, false);
        for (const protocol::Acceptor& role : world_.acceptors)
            include(roleLabel(world_, role), role.server, true);
        for (const protocol::Learner& role : world_.learners)
            include(roleLabel(world_, role), role.server, false);
        for (NodeGraph::Node& node : graph_.nodes) {
            node.radius = radius_ + 2;
            node.extent =
                node.isCounted
                    ? Rect{-cellWidth_ / 2 - 1, 0, cellWidth_ + 2, node.radius + 2 * rowPitch}
                    : Rect{-noteWidth_ / 2, -node.radius - noteHeight, noteWidth_, noteHeight};
        }
    }

    Placement placement() const {
        const double lane = world_.cluster.partitioned ? 84 : 64;
        const Size minimum = smallestArea(graph_, noteHeight + 4 * radius_ + lane + 2 * rowPitch);
        return {Dock::center, minimum, {minimum.width + 100, minimum.height + 24}};
    }

    void drawGutter(Figure& figure, const Rect& area) const {
        Mark& mark =
            addMark(figure, "registers", Role::decoration, {area.x, area.bottom() - inset});
        double y = -rowPitch - cellHeight / 2;
        for (const FrameTable::Column& column : state_.columns) {
            addMuted(mark, column.title, column.title, {0, y}, Anchor::start);
            y += rowPitch;
        }
    }

    void draw(Figure& figure, const Rect& area) const {
        NodeGraph graph = graph_;
        graph.area = area;
        if (!world_.cluster.partitioned) graph.area.height -= inset;
        layOut(graph);
        drawGraph(figure, graph, traffic(), [&] {
            auto node = graph.nodes.begin();
            for (const protocol::Proposer& proposer : world_.proposers)
                addProposer(figure, *node++, proposer);
            for (const protocol::Acceptor& acceptor : world_.acceptors)
                addAcceptor(figure, *node++, acceptor);
            for (const protocol::Learner& learner : world_.learners)
                addLearner(figure, *node++, learner);
        });
    }

private:
    static constexpr double rowPitch = 21;
    static constexpr double cellHeight = 18;
    static constexpr double noteHeight = 28;
    static constexpr double inset = 4;  // as in a partition's box, so that all frames line up

    void include(const std::string& label, ServerId server, bool isAcceptor) {
        radius_ = std::clamp(cellTextWidth(label) / 2 + 4, radius_, 36.0);
        labels_.push_back(label);
        graph_.nodes.push_back({.name = world_.setup->name(server),
                                .label = label,
                                .server = server,
                                .machine = world_.cluster.machine(server),
                                .tier = isAcceptor ? 1 : 0,
                                .isCounted = isAcceptor});
    }

    GraphTraffic traffic() const {
        GraphTraffic all = trafficOf(
            moment_, [&](const AnyWorld& world, const MessageView& view, GraphMessage& message) {
                styleGraphMessage(world_, *world.as<protocol::World>().cluster.find(view.id), true,
                                  message);
            });
        // A message that was lost as it was sent names servers, not roles, so it is only counted.
        for (GraphMessage& message : all.messages)
            if (world_.dials.together && !message.ink) message.from = graph_.nodes.size();
        return all;
    }

    Mark& addRole(Figure& figure, const NodeGraph::Node& node, const char* role, Ink ink,
                  const Phrase& description) const {
        GraphNode shape{
            node.center, radius_,
            Names(labels_).shortened(node.label, 2 * radius_ - 7.1, size::small, Weight::bold)};
        if (!graph_.isBlank) shape.ink = ink;
        shape.isDown = !node.machine.up;
        Mark& mark = addNode(figure, unusedId(figure, {"server", node.name}, role), shape,
                             graph_.isBlank ? node.label : description);
        mark.parts.front().style.width = 1.4;
        return mark;
    }

    void addNotes(Mark& mark, const std::string& upper, const std::string& lower, Ink ink) const {
        const double y = -radius_ - 10;
        if (graph_.isBlank)
            return addBlank(mark, "note", around({0, y - 7}, {noteWidth_ - 4, noteHeight - 4}));
        if (!upper.empty())
            mark.label("ballot", upper, {0, y - 13}, size::small, Weight::medium, ink);
        if (!lower.empty()) mark.label("note", lower, {0, y}, size::small, Weight::medium, ink);
    }

    std::string statusOf(const protocol::Proposer& proposer) const {
        if (!world_.up(proposer.server)) return "crashed";
        if (proposer.phase == protocol::Phase::idle)
            return proposer.ballot.none() ? "" : "abandoned";
        const bool isPreparing = proposer.phase == protocol::Phase::preparing;
        if (world_.dials.multi) return isPreparing ? "preparing" : "leader";
        if (proposer.value == Symbol::none) return "no value";
        const char* verb = proposer.phase == protocol::Phase::done ? "learned " : "proposes ";
        return (isPreparing ? "wants " : verb) + valueWords(world_, proposer.value);
    }

    void addProposer(Figure& figure, const NodeGraph::Node& node,
                     const protocol::Proposer& proposer) const {
        const bool hasBallot = !proposer.ballot.none();
        const Ink ink = hasBallot ? inkOf(world_, proposer.ballot) : Ink::follower;
        Mark& mark = addRole(figure, node, "proposer", ink, sentenceOf(world_, proposer));
        mark.parts.front().shape = hexagon({}, radius_ + 1.5);
        addNotes(mark, hasBallot ? "ballot " + ballotLabel(world_, proposer.ballot) : "",
                 statusOf(proposer), ink);
    }

    void addLearner(Figure& figure, const NodeGraph::Node& node,
                    const protocol::Learner& learner) const {
        const Symbol value = learner.learned(1);
        const Ink ink = value == Symbol::none ? Ink::follower : Ink::leader;
        std::string note =
            value == Symbol::none ? "learner" : "learned " + valueWords(world_, value);
        const bool hasExecuted = world_.dials.multi && learner.executed > 0;
        if (hasExecuted) note = "to slot " + std::to_string(learner.executed);
        addNotes(addRole(figure, node, "learner", ink, sentenceOf(world_, learner)),
                 hasExecuted ? "executed" : "", node.machine.up ? note : "crashed", ink);
    }

    void addAcceptor(Figure& figure, const NodeGraph::Node& node,
                     const protocol::Acceptor& acceptor) const {
        const Phrase sentence = graph_.isBlank ? node.label : sentenceOf(world_, acceptor);
        addRole(figure, node, "acceptor", Ink::follower, sentence);
        const Rect box = around({}, {cellWidth_, cellHeight});
        Point at = node.center + Point{0, node.radius - cellHeight / 2};
        for (const FrameTable::Cell& cell : state_.rows[acceptor.number].cells) {
            at.y += rowPitch;
            Mark& mark = addMark(figure, cell.id, Role::entry, at, sentence);
            graph_.isBlank ? addBlank(mark, "box", box)
                           : addTableCell(mark, cell, box, size::small);
        }
    }

    Moment moment_;
    const protocol::World& world_;
    FrameTable state_;
    double cellWidth_;
    double noteWidth_;
    double radius_ = 15;
    std::vector<std::string> labels_;
    NodeGraph graph_;
};

}  // namespace

Panel frameClusterPanel(const Moment& moment, const Extent& extent, const ViewState& view) {
    const auto cluster = std::make_shared<FrameCluster>(moment, extent, view.isBlank);
    Panel panel{"cluster", {cluster->placement()}, [cluster](Figure& figure, const Rect& area) {
                    cluster->draw(figure, area);
                }};
    panel.frame.gutterWidth = textWidth("promised", size::small) + 6;
    panel.frame.drawGutter = [cluster](Figure& figure, const Rect& area) {
        cluster->drawGutter(figure, area);
    };
    if (moment.after->as<protocol::World>().dials.together)
        panel.frame.legend = {{"Roles with the same number share a server."}};
    if (view.isBlank) panel.frame.legend.push_back({"Top boxes: the ballot and value, if any."});
    return panel;
}

}  // namespace lockstep::figures::paxos
