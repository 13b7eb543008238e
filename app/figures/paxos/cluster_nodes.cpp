// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes of the cluster panel. Each shows only what that server itself knows.
#include <algorithm>

#include "drawing/bounds.h"
#include "figures/paxos/cluster.h"
#include "paxos/text.h"

namespace lockstep::figures::paxos {
namespace {

constexpr double quorumDotRadius = 4.5;
constexpr double smallQuorumDotRadius = 3;
constexpr double quorumDotPitch = 15;

enum class CardRow { promised, accepted, acceptedOnly };

// The pill below a proposer or learner, and the line below the pill.
struct NodeStatus {
    Phrase pill;
    Ink ink = Ink::muted;
    Phrase note = {};
    ValueChip chip = {};  // at the end of the pill
};

class ClusterNodes {
public:
    ClusterNodes(Figure& figure, const ClusterScene& scene)
        : figure_(figure), scene_(scene), world_(scene.after), layout_(scene.layout) {}

    void add() {
        if (world_.dials.together) addServerBands();
        if (layout_.hasHeadings) addHeadings();
        for (const protocol::Acceptor& acceptor : world_.acceptors)
            addAcceptorNode(acceptor);
        for (const protocol::Proposer& proposer : world_.proposers)
            addProposerNode(proposer);
        for (const protocol::Learner& learner : world_.learners)
            addLearnerNode(learner);
    }

private:
    void addServerBands() {
        const std::size_t count = world_.cluster.machines.size();
        for (std::size_t i = 0; i < count; ++i) {
            addMark(figure_, {"machine", scene_.name(serverAt(i))}, Role::decoration,
                    Layer::backdrop)
                .add("band", Box{layout_.bands[i], 10},
                     outlined(Ink::panel, Ink::line, 1,
                              world_.up(serverAt(i)) ? Dash::solid : Dash::dashed));
        }
    }

    void addHeadings() {
        Mark& mark = addMark(figure_, "roles", Role::decoration, Layer::nodes);
        const auto write = [&](const char* role, const std::vector<Point>& nodes, double shift) {
            if (nodes.empty()) return;
            const Point at{nodes.front().x + shift, layout_.area.y + 9};
            mark.add(heading(role, text::noun(nodes.size(), role, std::string(role) + 'S'), at,
                             Anchor::middle));
        };
        write("PROPOSER", layout_.proposers, 0);
        write("ACCEPTOR", layout_.acceptors, layout_.card.width / 2);
        write("LEARNER", layout_.learners, 0);
    }

    template <class One>
    Mark& addRoleNode(const One& role, const char* roleWord, Point center, Ink ink, bool isLit) {
        GraphNode node{center, layout_.radius, roleLabel(world_, role), {}, ink};
        node.isDown = !world_.up(role.server);
        if (world_.dials.together) {
            node.state = "on " + scene_.label(role.server);
            if (layout_.nameHeight == 0 &&
                textWidth(node.state.text, size::small) > 2 * layout_.radius - 12)
                node.state = "on " + scene_.name(role.server);
        } else if ((node.isDown && layout_.radius >= 22) || !layout_.hasHeadings) {
            node.state = node.isDown ? "down" : roleWord;
        }
        // Of the roles that share a server, the first has the server's id.
        const ItemId server{"server", scene_.name(role.server)};
        const bool isFirst = findMark(figure_, server.key()) == nullptr;
        Mark& mark =
            addNode(figure_, isFirst ? server : ItemId("role", protocol::textOf(world_, role)),
                    node, sentenceOf(world_, role));
        if (!isFirst) mark.of = server;
        mark.lit = isLit;
        return mark;
    }

    void addHalo(Mark& mark) const {
        if (!mark.lit) return;
        mark.parts.insert(mark.parts.begin(),
                          part("halo", Circle{{}, layout_.radius + 7}, filled(Ink::lit)));
    }

    // Whether the acceptor answered a request in this step, even if it only rejected it.
    bool hasAnswered(const protocol::Acceptor& acceptor) const {
        const auto& packets = world_.cluster.packets;
        return std::any_of(packets.begin(), packets.end(), [&](const FlyingPacket& packet) {
            return packet.id >= scene_.before.cluster.nextMessage &&
                   packet.from == acceptor.server && !protocol::isRequest(packet.body);
        });
    }

    // Whether the run consists only of Accept requests that were sent by hand. Lessons
    // use such a run to show the problem before they introduce ballots and promises.
    bool isSinglePhase() const {
        const auto& attempts = scene_.attempts;
        return world_.learners.empty() && !world_.dials.multi && !attempts.empty() &&
               std::all_of(attempts.begin(), attempts.end(), [&](const Attempt& attempt) {
                   return !attempt.has(Rung::prepare) &&
                          world_.proposerOf(attempt.ballot).ballot.none();
               });
    }

    void addAcceptorNode(const protocol::Acceptor& acceptor) {
        const protocol::Acceptor& was = scene_.before.acceptors[acceptor.number];
        const bool isLit = was.promised != acceptor.promised ||
                           !(was.accepted == acceptor.accepted) || hasAnswered(acceptor);
        const Rect rect = layout_.cardOf(acceptor.number);
        Mark& card = addMark(figure_, {"registers", protocol::textOf(world_, acceptor)}, Role::note,
                             Layer::nodes, rect.corner(), sentenceOf(world_, acceptor));
        card.of = {"server", scene_.name(acceptor.server)};
        card.lit = isLit;
        // The card starts under the node, unless the node is too small to cover its corners.
        const double tuck = layout_.hasTallCards ? 3 : layout_.radius * 0.6;
        addCard(card, {-tuck, 0, rect.width + tuck, rect.height}, {}, isLit);
        const protocol::Slot slot = acceptor.accepted.last();
        const protocol::Vote vote = slot == 0 ? protocol::Vote{} : acceptor.accepted[slot];
        const ValueChip chip = vote.none() ? ValueChip() : chipOf(world_, vote.value, acceptedFact);
        const char* caption = acceptedCaption(world_, layout_.isWide);
        if (isSinglePhase()) {
            addCardRow(card, CardRow::acceptedOnly, caption, vote.none() ? "none" : "", vote.ballot,
                       chip);
        } else {
            addCardRow(card, CardRow::promised, "promised", ballotLabel(world_, acceptor.promised),
                       acceptor.promised, {});
            addCardRow(card, CardRow::accepted, caption,
                       world_.dials.multi && slot > 0 ? "slot " + std::to_string(slot)
                                                      : ballotLabel(world_, vote.ballot),
                       vote.ballot, chip);
        }
        addRoleNode(acceptor, "acceptor", layout_.acceptors[acceptor.number], Ink::follower, isLit);
    }

    void addCardRow(Mark& card, CardRow which, const char* caption, const std::string& value,
                    const protocol::Ballot& ballot, const ValueChip& chip) const {
        const bool isPromise = which == CardRow::promised;
        const std::string key = isPromise ? "promised" : "accepted";
        const std::string_view fact = isPromise ? promisedFact : acceptedFact;
        const double row = isPromise ? 0 : which == CardRow::accepted ? 1 : 0.5;
        const bool isTall = layout_.hasTallCards;
        const double y = layout_.card.height * (isTall ? 0.27 + 0.46 * row : 0.29 + 0.42 * row);
        card.label(key + "-caption", caption, {cardPadding, isTall ? y - 6.5 : y},
                   layout_.isWide ? size::label : size::small, Weight::regular, Ink::muted,
                   Anchor::start);
        const Point at =
            isTall ? Point{cardPadding, y + 6.5} : Point{layout_.card.width - cardPadding, y};
        const Anchor anchor = isTall ? Anchor::start : Anchor::end;
        // The value comes before its ballot.
        const double chipWidth = chip.ink ? chip.size().width + 4 : 0;
        const double left =
            isTall ? at.x : at.x - textWidth(value, size::label, Weight::semibold) - chipWidth;
        if (chip.ink) addValueChip(card, "value", chip, {left + chipWidth / 2 - 2, at.y});
        card.label(key, value, at + Point{isTall ? chipWidth : 0, 0}, size::label,
                   ballot.none() ? Weight::regular : Weight::semibold, inkOf(world_, ballot),
                   anchor)
            .reveals = fact;
        // A separate part, because the color would give the ballot away.
        card.label(key + "-hidden", "?", at, size::label, Weight::semibold, Ink::muted, anchor)
            .standsInFor = fact;
    }

    // A request that was sent by hand in the name of an idle proposer.
    const FlyingPacket* requestFrom(const protocol::Proposer& proposer) const {
        for (const FlyingPacket& packet : world_.cluster.packets)
            if (packet.from == proposer.server && protocol::isRequest(packet.body)) return &packet;
        return nullptr;
    }

    NodeStatus idleStatus(const protocol::Proposer& proposer) const {
        if (proposer.ballot.none()) {
            const FlyingPacket* request = requestFrom(proposer);
            const auto* accept = request ? std::get_if<protocol::Accept>(&request->body) : nullptr;
            if (!accept) return {revealing(phaseFact, "idle", "?")};
            return {"sends " + valueWords(world_, accept->proposal.value),
                    inkOf(world_, accept->proposal.ballot)};
        }
        return {revealing(phaseFact, proposer.retry.running ? "backing off" : "idle", "?"),
                Ink::muted,
                revealing(phaseFact, "gave up " + ballotLabel(world_, proposer.ballot))};
    }

    NodeStatus statusOf(const protocol::Proposer& proposer) const {
        if (!world_.up(proposer.server)) return {"down", Ink::down};
        if (proposer.phase == protocol::Phase::idle) return idleStatus(proposer);
        const bool isWide = layout_.isWide;
        const bool isPreparing = proposer.phase == protocol::Phase::preparing;
        NodeStatus status{(isWide ? "ballot " : "") +
                              revealing(ballotFact, ballotLabel(world_, proposer.ballot), "?"),
                          inkOf(world_, proposer.ballot)};
        if (world_.dials.multi) {
            if (!isPreparing) status.pill += revealing(phaseFact, " · leader");
            status.note =
                proposer.phase == protocol::Phase::accepting
                    ? revealing(executedFact, (isWide ? "waiting for slot " : "on slot ") +
                                                  std::to_string(openSlot(proposer.known)))
                    : executedText(proposer.known);
            return status;
        }
        if (proposer.value != Symbol::none) status.chip = chipOf(world_, proposer.value, valueFact);
        // The input to the rule that picks the value.
        if (const protocol::Vote& highest = proposer.reported[1]; !highest.none()) {
            status.note = revealing(
                valueFact, (isWide ? "highest report: " : "saw ") + voteWords(world_, highest));
        }
        if (!isPreparing && proposer.wish != Symbol::none && proposer.wish != proposer.value)
            status.note = revealing(valueFact, "instead of " + valueWords(world_, proposer.wish));
        return status;
    }

    static protocol::Slot openSlot(const protocol::Learner& learner) {
        return learner.executed + 1;
    }

    Phrase executedText(const protocol::Learner& learner) const {
        const std::string last = std::to_string(learner.executed);
        if (!layout_.isWide) return revealing(executedFact, "executed: " + last);
        return revealing(executedFact,
                         learner.executed == 0 ? "nothing executed" : "executed to slot " + last);
    }

    void addProposerNode(const protocol::Proposer& proposer) {
        const protocol::Proposer& was = scene_.before.proposers[proposer.number];
        const bool isLit = was.phase != proposer.phase || was.ballot != proposer.ballot ||
                           was.promises != proposer.promises || was.accepts != proposer.accepts;
        const NodeStatus status = statusOf(proposer);
        const Ink ink = status.ink == Ink::muted ? Ink::follower : status.ink;
        const Point center = layout_.proposers[proposer.number];
        Mark& node = addRoleNode(proposer, "proposer", center, ink, isLit);
        node.parts.front().shape = hexagon({}, layout_.radius + 1);
        const Circle ring{{}, layout_.radius + timerGap};
        node.parts.insert(node.parts.begin(), part("ring", ring, stroked(Ink::line, 1.6)));
        if (proposer.retry.running) {
            addTimerRing(node, "retry", {}, ring.radius,
                         {proposer.retry.started.count(), proposer.retry.due.count()}, ink);
        }
        addHalo(node);
        const Point chip = addStatus(proposer, "proposal", center, status);
        if (status.chip.ink) addProposedValue(proposer, status.chip, chip);

        // The step that completes the promises still shows them.
        if (proposer.phase == protocol::Phase::preparing ||
            (proposer.phase != protocol::Phase::idle &&
             was.isIn(protocol::Phase::preparing, proposer.ballot))) {
            addQuorum(proposer, center, Reply::promise, countedPromises(world_, proposer), ink);
        } else if (!world_.dials.multi && proposer.phase != protocol::Phase::idle) {
            addQuorum(proposer, center, Reply::acceptance, proposer.accepts.size(), ink);
        } else if (proposer.phase == protocol::Phase::accepting) {
            const protocol::Tally& tally = proposer.known.tallies[openSlot(proposer.known)];
            addQuorum(proposer, center, Reply::acceptance,
                      protocol::votersFor(tally, proposer.ballot).size(), ink);
        }
    }

    // A reported value that replaces the proposer's own comes from the acceptor that reported it.
    void addProposedValue(const protocol::Proposer& proposer, const ValueChip& chip, Point place) {
        const protocol::Proposer& was = scene_.before.proposers[proposer.number];
        const bool isReplaced =
            was.isIn(protocol::Phase::preparing, proposer.ballot) && was.value != proposer.value;
        const ItemId id{"proposal", protocol::textOf(world_, proposer), "value"};
        Mark mark = markAt(id, Role::decoration, Layer::packets, place);
        mark.of = {"server", scene_.name(proposer.server)};
        addValueChip(mark, "value", chip, {});
        for (const protocol::Acceptor& acceptor : world_.acceptors) {
            if (!isReplaced || !proposer.promises.contains(acceptor.server) ||
                acceptor.accepted[1] != proposer.reported[1])
                continue;
            mark.flight =
                Flight{layout_.cardOf(acceptor.number).center(), place, figure_.time, figure_.time};
            const Flight edge = layout_.proposerEdge(proposer.number, acceptor.number);
            const Point tip = edge.from + unit(edge.to - edge.from) * 6;
            Mark& report =
                addEdge(figure_, id.child("report"), {edge.to, tip}, stroked(chip.ink, 2.4));
            report.add("head", arrowHead(tip, edge.from - edge.to, 12, 10), filled(chip.ink));
            report.reveals = valueFact;
            break;
        }
        figure_.marks.push_back(std::move(mark));
    }

    NodeStatus statusOf(const protocol::Learner& learner) const {
        if (!world_.up(learner.server)) return {"down", Ink::down};
        if (world_.dials.multi) return {executedText(learner)};
        const Symbol value = learner.learned(1);
        if (value == Symbol::none)
            return {revealing(learnedFact, layout_.isWide ? "nothing learned" : "no value", "?")};
        return {"learned " + revealing(learnedFact, valueWords(world_, value), "?"), Ink::leader};
    }

    void addLearnerNode(const protocol::Learner& learner) {
        const bool isLit = !(scene_.before.learners[learner.number].tallies == learner.tallies);
        const protocol::Tally& tally = learner.tallies[world_.dials.multi ? openSlot(learner) : 1];
        const Ink ink = tally.chosen.none() ? Ink::follower : Ink::leader;
        const Point center = layout_.learners[learner.number];
        addHalo(addRoleNode(learner, "learner", center, ink, isLit));
        addStatus(learner, "learned", center, statusOf(learner));

        // The ballot that is closest to a quorum.
        int count = tally.chosen.none() ? 0 : world_.quorum2();
        for (const protocol::Count& one : tally.counts)
            count = std::max(count, one.acceptors.size());
        const bool isAnythingAccepted = world_.ghosts.observer.tallies.last() > 0;
        if (world_.up(learner.server) && (count > 0 || (isAnythingAccepted && !world_.dials.multi)))
            addQuorum(learner, center, Reply::acceptance, count, ink);
    }

    // The plate hides any edge that passes behind the text.
    void addPlatedText(Mark& mark, const std::string& key, const Phrase& text, Point at,
                       Ink ink) const {
        const Size plate{textWidth(text.text, size::small, Weight::medium) + 2, 13};
        mark.add(key + "-plate", Box{around(at, plate), 4},
                 filled(world_.dials.together ? Ink::panel : Ink::ground));
        mark.label(key, text, at, size::small, Weight::medium, ink);
    }

    // Where the text of a node is centered if it goes beside the node.
    Point besideNode(Point center) const {
        const double offset = layout_.radius + timerGap + 4 + layout_.sideWidth / 2;
        return center + Point{center.x < layout_.acceptors.front().x ? -offset : offset, 0};
    }

    // Returns the place of the chip.
    template <class One>
    Point addStatus(const One& role, const char* kind, Point center, const NodeStatus& status) {
        // The node itself says that it is down, unless it names its server instead.
        if (!world_.up(role.server) && !world_.dials.together) return {};
        const Point place = layout_.isStacked ? center + Point{0, layout_.radius + 10}
                                              : besideNode(center) + Point{0, 1};
        Mark& mark = addMark(figure_, {kind, protocol::textOf(world_, role)}, Role::note,
                             Layer::table, place, sentenceOf(world_, role));
        mark.of = {"server", scene_.name(role.server)};
        // With a log, a learner's pill says nothing but how far it has executed.
        const bool isResult = One::letter == 'L' && world_.dials.multi && world_.up(role.server);
        addPill(mark, "pill", status.pill, {}, status.ink, isResult ? executedFact : "");
        const double chip = status.chip.ink ? status.chip.size().width : 0;
        Rect& pill = std::get<Box>(mark.parts.front().shape).rect;
        pill = around({}, {pill.width + chip, pill.height});
        std::get<Text>(mark.parts.back().shape).at.x -= chip / 2;
        const Point chipPlace = place + Point{pill.right() - chip / 2 - 4, 0};
        if (!status.note.empty()) addPlatedText(mark, "note", status.note, {0, 17}, Ink::text);
        return chipPlace;
    }

    // A dot for each acceptor, filled as this node hears from them, and a line after a quorum.
    template <class One>
    void addQuorum(const One& role, Point center, Reply reply, int count, Ink ink) {
        const std::string name = roleLabel(world_, role);
        const Phrase full = name + " has " + repliesText(world_, reply, count);
        const Phrase brief = heardText(world_, {}, reply, count);
        const Phrase wide = (reply == Reply::promise ? "promises: " : "accepted: ") + brief;
        const Point place =
            layout_.isStacked
                ? center - Point{0, layout_.radius + layout_.countGap + layout_.nameHeight}
                : besideNode(center) - Point{0, 16};
        Mark& mark = addMark(figure_, {"quorum", protocol::textOf(world_, role)}, Role::note,
                             Layer::table, place, full + '.');
        mark.of = {"server", scene_.name(role.server)};
        mark.reveals = One::letter == 'L' ? learnedFact : countFact(reply);
        addPlatedText(mark, "count", layout_.isWide ? wide : brief, {}, Ink::muted);
        if (!layout_.isStacked) return;
        const int total = world_.memberCount();
        const double pitch = std::min(quorumDotPitch, 0.8 * layout_.sideWidth / total);
        const double radius = std::min(
            pitch / 2 - 1.8, layout_.hasSmallDots ? smallQuorumDotRadius : quorumDotRadius);
        const auto placeOf = [&](double slot) {
            return Point{pitch * (slot - (total - 1) / 2.0), layout_.hasSmallDots ? -10.0 : -13.0};
        };
        for (int i = 0; i < total; ++i) {
            mark.add("dot" + std::to_string(i), Circle{placeOf(i), radius},
                     outlined(i < count ? ink : Ink::ground, i < count ? ink : Ink::muted, 1.3));
        }
        const Point line = placeOf(quorumSize(world_, reply) - 0.5);
        const Point half{0, layout_.hasSmallDots ? radius : radius + 1.5};
        mark.add("threshold", segment(line - half, line + half), stroked(Ink::text, 1.3)).reveals =
            quorumFact(reply);
    }

    Figure& figure_;
    const ClusterScene& scene_;
    const protocol::World& world_;
    const ClusterLayout& layout_;
};

}  // namespace

void addClusterNodes(Figure& figure, const ClusterScene& scene) {
    ClusterNodes(figure, scene).add();
}

}  // namespace lockstep::figures::paxos
