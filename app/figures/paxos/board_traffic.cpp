// SPDX-License-Identifier: GPL-3.0-or-later
// The board's links and messages. A link runs down the lane beside its ballot's column. From there,
// Prepare sweeps left along a row, Promise returns with the last vote, and Accept enters its cell.
#include <iterator>
#include <map>
#include <set>

#include "drawing/bounds.h"
#include "figures/kit/card.h"
#include "figures/kit/graph.h"
#include "figures/kit/graph_traffic.h"
#include "figures/kit/partition_line.h"
#include "figures/paxos/board.h"

namespace lockstep::figures::paxos {
namespace {

// addGraphTraffic() keeps a message this far to the right of its way.
Point sideOf(const Flight& way) {
    const Point along = unit(way.to - way.from);
    return Point{-along.y, along.x} * 9;
}

// The way on which a message moves from one x to the other at this height.
Flight levelWay(double from, double to, double y) {
    const Point side = sideOf({{from, y}, {to, y}});
    return {Point{from, y} - side, Point{to, y} - side};
}

// Writes the message's name on the message itself, if one of the wordings fits.
void nameOnChip(GraphMessage& message, const std::vector<std::string>& wordings, double width) {
    std::string text = firstThatFits(wordings, width - 8, size::small, Weight::bold);
    if (text.empty() || message.state != GraphMessage::State::inFlight) return;
    message.chip.text = std::move(text);
    if (!message.chip.ink) message.chip.ink = Ink::follower;
    message.label = {};
    message.hasTrail = false;
}

class BoardTraffic {
public:
    BoardTraffic(Figure& figure, const BoardScene& scene)
        : figure_(figure),
          scene_(scene),
          world_(scene.world),
          board_(scene.board),
          layout_(scene.layout),
          servers_(graphOf(world_, {}, 0)),
          pointed_(pointedItems(scene.view)) {}

    void draw() {
        GraphTraffic traffic = liveTrafficOf(
            scene_.moment,
            [&](const AnyWorld& holder, const MessageView& view, GraphMessage& message) {
                style(*holder.as<protocol::World>().cluster.find(view.id), message);
            });
        for (GraphMessage& message : traffic.messages)
            route(message);
        for (const protocol::Acceptor& acceptor : world_.acceptors) {
            for (const protocol::Proposer& proposer : world_.proposers)
                addLane(proposer, acceptor);
            for (const protocol::Learner& learner : world_.learners) {
                const Flight way = wayToLearner(acceptor.number, learner.number);
                addLink(acceptor.server, learner.server, segment(way.from, way.to), {},
                        between(way.from, way.to, 0.3));
            }
        }
        // Lanes overlap, and those with votes belong on top.
        std::ranges::move(voteLinks_, std::back_inserter(figure_.marks));
        if (world_.cluster.partitioned) addSides();
        lanes_.area = layout_.area;
        lanes_.maxHeadStart = 0;
        lanes_.linkEnds = [&](std::size_t a, std::size_t b) { return ways_.at({a, b}); };
        addGraphTraffic(figure_, lanes_, std::move(traffic), obstacles());
    }

private:
    // The ends stay server indexes until route(), like those of a message that is lost when sent.
    void style(const FlyingPacket& packet, GraphMessage& message) {
        bodies_.insert_or_assign(packet.id, packet.body);
        const MessageWords words = wordsOf(world_, packet);
        message.description = words.sentence();
        message.tip = words.tip(packet.sent, packet.due, packet.id);
        message.label = messageName(packet.body);
        message.ink = Ink::follower;
        message.sharesLabelAtReceiver = !protocol::isRequest(packet.body);
        if (message.sharesLabelAtReceiver) message.look = PacketLook::yes;
        if (const auto* prepare = std::get_if<protocol::Prepare>(&packet.body)) {
            message.label += ' ' + plainBallot(world_, prepare->ballot);
        } else if (const auto* accept = std::get_if<protocol::Accept>(&packet.body)) {
            message.chip = chipOf(world_, accept->proposal.value, valueFact);
        } else if (const auto* promise = std::get_if<protocol::Promise>(&packet.body)) {
            if (!scene_.showsPromises()) message.label = "Reply";
            for (const protocol::Proposal& report : promise->accepted)
                if (report.slot == board_.slot)
                    message.chip = chipOf(world_, report.value, acceptedFact);
        } else if (std::holds_alternative<protocol::Nack>(packet.body)) {
            message.look = PacketLook::no;
            message.ink = Ink::no;
        }
        message.chip.text = elided(message.chip.text, 34, size::small, Weight::bold);
    }

    // The graph that carries the messages has a node at each end of each lane that is in use.
    std::size_t endAt(Point center, ServerId server) {
        const auto isSame = [&](const NodeGraph::Node& one) {
            return one.center == center && one.server == server;
        };
        const auto index = static_cast<std::size_t>(std::ranges::find_if(lanes_.nodes, isSame) -
                                                    lanes_.nodes.begin());
        if (index == lanes_.nodes.size()) {
            NodeGraph::Node& node = lanes_.nodes.emplace_back();
            node.server = server;
            node.machine.up = world_.up(server);
            node.center = center;
        }
        return index;
    }

    void connect(GraphMessage& message, Point from, Point to, const Flight& way) {
        if (message.chip.ink && message.state == GraphMessage::State::inFlight) {
            // Labels avoid only a small disc around each message, and a chip is wider.
            const Point right = sideOf(way);
            const Size size = message.chip.size();
            chipLanes_.push_back(
                united(around(way.from + right, size), around(way.to + right, size)));
        }
        message.from = endAt(from, serverAt(message.from));
        message.to = endAt(to, serverAt(message.to));
        ways_[std::minmax(message.from, message.to)] =
            message.from < message.to ? way : Flight{way.to, way.from};
    }

    Flight wayToLearner(std::size_t row, std::size_t learner) const {
        const Point from{layout_.grid.right(), layout_.acceptor(row).y};
        const Point center = layout_.learner(learner);
        return {from, center - unit(center - from) * layout_.learnerRadius};
    }

    void route(GraphMessage& message) {
        const ServerId from = serverAt(message.from);
        const ServerId to = serverAt(message.to);
        if (message.state == GraphMessage::State::inFlight) busy_.emplace(std::minmax(from, to));
        const auto found = bodies_.find(static_cast<MessageId>(message.id.number().value_or(0)));
        const protocol::Message* body = found == bodies_.end() ? nullptr : &found->second;
        const bool isRequest =
            body ? protocol::isRequest(*body) : world_.proposerOn(from) && world_.acceptorOn(to);
        const std::size_t row = world_.acceptorOn(isRequest ? to : from)->number;
        const protocol::Proposer* proposer = world_.proposerOn(isRequest ? from : to);
        const protocol::Learner* learner = world_.learnerOn(to);
        if (!proposer || (learner && body && std::holds_alternative<protocol::Learn>(*body)))
            return connect(message, layout_.acceptor(row), layout_.learner(learner->number),
                           wayToLearner(row, learner->number));
        const bool isOwn = body && protocol::ballotOf(*body).proposer == proposer->number;
        const std::size_t column =
            isOwn ? board_.columnOf(protocol::ballotOf(*body)) : board_.columnOf(*proposer);
        const Point top = layout_.laneTop(proposer->number, column);
        // Each lane has an end of its own, hidden behind the proposer.
        const Point hub =
            layout_.proposer(proposer->number) + Point{0.1 * static_cast<double>(column), 0};
        if (column != board_.columnOf(*proposer) &&
            message.state == GraphMessage::State::inFlight) {
            const ItemId id("lane", proposer->number, column, row);
            if (!findMark(figure_, id.key()))
                addMark(figure_, id, Role::decoration, Layer::links)
                    .add("line", lanePath(*proposer, column, row), stroked(Ink::muted, 1));
        }
        // The replies to a broadcast arrive one behind the other.
        constexpr double spacing = 18;
        const Point upper{top.x, top.y + spacing * (static_cast<double>(row) + 0.5)};
        const Point lower{top.x, layout_.acceptor(row).y + 6};
        Flight way = isRequest ? Flight{upper, lower} : Flight{lower, upper};
        Point end = layout_.cell(column, row).center();
        // A blocked message dies in its lane, and any other leaves its cross beside its row.
        const bool isBlocked =
            servers_.isCut(from.index, to.index) || servers_.isSeparated(from.index, to.index);
        if (!isBlocked && message.state == GraphMessage::State::lost) {
            (isRequest ? way.from : way.to) = lower - Point{0, std::min(36.0, layout_.rowPitch)};
        } else if (!isBlocked && body) {
            const RowPlace place{row, column, top.x};
            if (std::holds_alternative<protocol::Prepare>(*body)) {
                way = prepareWay(message, place);
                end = layout_.acceptor(row);
            } else if (const auto* promise = std::get_if<protocol::Promise>(body)) {
                way = promiseWay(message, *promise, place);
                end = layout_.acceptor(row) + Point{0.1, 0};
            } else if (const auto* accept = std::get_if<protocol::Accept>(body)) {
                way = acceptWay(message, accept->proposal.value, place);
                end.x += 0.1;
            }
        }
        isRequest ? connect(message, hub, end, way) : connect(message, end, hub, way);
    }

    // Where a message enters or leaves its row.
    struct RowPlace {
        std::size_t row;
        std::size_t column;
        double lane;
    };

    // The left and right ends of a message's stretch of the track, which is never too short to see.
    std::pair<double, double> stretchOf(const GraphMessage& message, double left,
                                        double right) const {
        constexpr double minLength = 24;
        const double half = message.chip.size().width / 2;
        right = std::min(right, layout_.grid.right() - half);
        left = std::max(std::min(left, right - minLength), layout_.grid.x + half);
        return {left, std::max(right, left + minLength)};
    }

    // From the lane to the bottom of an acceptor or of a cell.
    void addTrack(const GraphMessage& message, const RowPlace& place, Point end) {
        if (message.state != GraphMessage::State::inFlight) return;
        const double y = layout_.track(place.row);
        Path path;
        path.moveTo({place.lane, layout_.acceptor(place.row).y}).lineTo({place.lane, y});
        path.lineTo({end.x, y}).lineTo({end.x, std::min(end.y, y)});
        const bool hasVote = message.chip.ink && message.chip.ink != Ink::follower;
        Mark& mark = addMark(figure_, {"track", message.id.number().value_or(0)}, Role::decoration,
                             Layer::links);
        mark.reveals = message.chip.reveals;
        mark.add("line", std::move(path),
                 hasVote ? stroked(message.chip.ink, 1.8) : stroked(Ink::muted, 1));
    }

    Point bottomOfAcceptor(std::size_t row) const {
        return layout_.acceptor(row) + Point{0, layout_.acceptorRadius};
    }

    Flight prepareWay(GraphMessage& message, const RowPlace& place) {
        nameOnChip(message, {"← " + message.label.text}, layout_.grid.width / 2);
        addTrack(message, place, bottomOfAcceptor(place.row));
        const auto [left, right] = stretchOf(message, 0, place.lane);
        return levelWay(right, left, layout_.track(place.row));
    }

    Flight promiseWay(GraphMessage& message, const protocol::Promise& promise,
                      const RowPlace& place) {
        Point start = bottomOfAcceptor(place.row);
        std::string report = scene_.showsPromises() ? "no vote" : "no vote yet";
        for (const protocol::Proposal& vote : promise.accepted) {
            if (vote.slot != board_.slot) continue;
            const Rect cell = layout_.cell(board_.columnOf(vote.ballot), place.row);
            start = {cell.center().x, cell.bottom()};
            const std::string value = valueWords(world_, vote.value);
            report = scene_.showsPromises() ? value + " in " + plainBallot(world_, vote.ballot)
                                            : "voted " + value;
        }
        std::vector<std::string> wordings{report + " →"};
        if (scene_.showsPromises()) wordings.insert(wordings.begin(), "Promise: " + wordings[0]);
        message.chip.reveals = acceptedFact;
        nameOnChip(message, wordings, 0.6 * layout_.grid.width);
        addTrack(message, place, start);
        const auto [left, right] = stretchOf(message, start.x, place.lane);
        return levelWay(left, right, layout_.track(place.row));
    }

    Flight acceptWay(GraphMessage& message, Symbol value, const RowPlace& place) const {
        const Rect cell = layout_.cell(place.column, place.row);
        const std::string name = valueWords(world_, value);
        nameOnChip(message, {scene_.showsBallots() ? "Accept " + name : name},
                   layout_.pitch() - cell.width - 8);
        const double outside = cell.right() + message.chip.size().width / 2;
        const double start = std::max(place.lane, std::min(outside + 8, layout_.grid.right() - 24));
        const BoardCell::State state = board_.columns[place.column].cells[place.row].state;
        const bool bounces = state == BoardCell::State::vote ||
                             (state == BoardCell::State::closed && scene_.showsPromises());
        return levelWay(start,
                        bounces ? std::min(outside - cell.width / 5, start - 16) : cell.center().x,
                        cell.center().y);
    }

    Path lanePath(const protocol::Proposer& proposer, std::size_t column, std::size_t row) const {
        const Point center = layout_.proposer(proposer.number);
        const Point top = layout_.laneTop(proposer.number, column);
        const Rect cell = layout_.cell(column, row);
        Path path;
        if (top.y == center.y) {
            path.moveTo(center + Point{0.9 * layout_.proposerRadius, 0});
        } else {
            path.moveTo(center + Point{0, layout_.proposerRadius}).lineTo({center.x, top.y});
        }
        path.lineTo(top).lineTo({top.x, cell.center().y}).lineTo({cell.right(), cell.center().y});
        return path;
    }

    // The link has the value's color if it has brought a vote, and is gray for a promise.
    void addLane(const protocol::Proposer& proposer, const protocol::Acceptor& acceptor) {
        const std::size_t column = board_.columnOf(proposer);
        const BoardColumn& own = board_.columns[column];
        const BoardCell& cell = own.cells[acceptor.number];
        // Once links have to cross, only the highest ballot keeps them after its messages arrive.
        const bool staysVisible =
            board_.columns.size() <= world_.proposers.size() || &own == &board_.columns.back();
        Ink ink;
        if (staysVisible && own.votes == 0 && proposer.promises.contains(acceptor.server))
            ink = Ink::muted;
        if (staysVisible && cell.state == BoardCell::State::vote && !own.isMerged)
            ink = chipOf(world_, cell.value, {}).ink;
        const Point corner{layout_.laneTop(proposer.number, column).x,
                           layout_.acceptor(acceptor.number).y};
        const Point edge{layout_.cell(column, acceptor.number).right(), corner.y};
        addLink(proposer.server, acceptor.server, lanePath(proposer, column, acceptor.number), ink,
                between(corner, edge, 0.5));
    }

    // An idle link is invisible until the user points at it or at one of its servers.
    void addLink(ServerId a, ServerId b, Path path, Ink ink, Point sign) {
        const std::string& first = world_.setup->name(a);
        const std::string& second = world_.setup->name(b);
        const ItemId link = ItemId::link(first, second);
        const bool isPointedAt = std::ranges::any_of(pointed_, [&](const ItemId& id) {
            return id == link || id == ItemId("server", first) || id == ItemId("server", second);
        });
        const bool isCut = servers_.isCut(a.index, b.index) || servers_.isCut(b.index, a.index);
        const bool isSeparated = servers_.isSeparated(a.index, b.index);
        const bool isShown =
            ink || isPointedAt || isCut || isSeparated || busy_.contains(std::minmax(a, b));
        // With shared servers, several lanes can stand for one link, or for none.
        const bool isOwn = a != b && linked_.emplace(std::minmax(a, b)).second;
        Mark& mark =
            (ink && ink != Ink::muted ? voteLinks_ : figure_.marks)
                .emplace_back(markAt(isOwn ? link : ItemId("lane", ++extraLanes_),
                                     isOwn ? Role::link : Role::decoration, Layer::links, {},
                                     isOwn ? describeLink(servers_, a.index, b.index) : ""));
        Part& line = mark.add("line", path, stroked(ink ? ink : Ink::muted, ink ? 1.8 : 1));
        line.style.opacity = isShown ? 1 : 0;
        if (ink) {
            const std::string_view fact =
                ink == Ink::muted ? countFact(Reply::promise) : acceptedFact;
            line.reveals = fact;
            Part& idle = mark.add("idle-line", std::move(path), stroked(Ink::muted, 1));
            idle.standsInFor = fact;
            idle.style.opacity = 0;
        }
        if (isCut) {
            mark.add("cut-disc", Circle{sign, 7}, filled(Ink::no)).role = PartRole::cutSign;
            mark.add("cut", crossGlyph(sign, 7), stroked(Ink::no.on(), 1.6)).role =
                PartRole::cutSign;
        }
        if (!isSeparated) return;
        const double step = std::min(6.0, layout_.rowPitch / 6);
        border_.moveTo(sign + Point{0, -2 * step});
        for (int i = 0; i < 4; ++i)
            border_.lineTo(sign + Point{i % 2 == 0 ? 3.5 : -3.5, (i - 1.5) * step});
        border_.lineTo(sign + Point{0, 2 * step});
    }

    // The sides are interleaved, so the partition cuts each link, and each server gets a letter.
    void addSides() {
        addMark(figure_, {"partition", 1}, Role::decoration, Layer::links)
            .add("line", std::move(border_), stroked(Ink::no, 2));
        std::vector<SideMember> members;
        std::vector<Point> corners;
        for (const NodeGraph::Node& node : servers_.nodes) {
            const Mark& mark = *findMark(figure_, ItemId("server", node.name).key());
            const double reach = std::max(17.0, 0.45 * boundsOf(*mark.find("body")).height);
            members.push_back({node.label, node.machine.group, mark.place});
            corners.push_back(mark.place + Point{-reach, reach / 2});
        }
        const std::vector<std::size_t> sides = addSideMarks(figure_, members);
        for (std::size_t i = 0; i < sides.size(); ++i)
            addSideLetter(figure_, servers_.nodes[i], sides[i], corners[i]);
    }

    // A label may lie on an empty cell.
    KeepClear obstacles() const {
        KeepClear clear{layout_.area, {}, chipLanes_};
        for (const Mark& mark : figure_.marks)
            if (mark.layer > Layer::links && (mark.parts.size() > 1 || !mark.find("answer-area")))
                clear.rects.push_back(boundsOf(mark));
        return clear;
    }

    Figure& figure_;
    const BoardScene& scene_;
    const protocol::World& world_;
    const Board& board_;
    const BoardLayout& layout_;
    const NodeGraph servers_;
    const std::vector<ItemId> pointed_;
    NodeGraph lanes_{};
    std::map<std::pair<std::size_t, std::size_t>, Flight> ways_;  // by their ends in `lanes_`
    std::map<MessageId, protocol::Message> bodies_;
    std::set<std::pair<ServerId, ServerId>> busy_;
    std::set<std::pair<ServerId, ServerId>> linked_;
    std::vector<Mark> voteLinks_;
    std::vector<Rect> chipLanes_;
    int extraLanes_ = 0;
    Path border_;
};

}  // namespace

void addBoardTraffic(Figure& figure, const BoardScene& scene) {
    BoardTraffic(figure, scene).draw();
}

}  // namespace lockstep::figures::paxos
