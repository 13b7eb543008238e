// SPDX-License-Identifier: GPL-3.0-or-later
// The ladder: a block a ballot, a rung a phase, an arrow a message; what is in flight goes along
// its rung. Older ballots shrink to a line where room is short.
#include <algorithm>

#include "figures/paxos/scene.h"
#include "paxos/text.h"

namespace lockstep::figures::paxos {
namespace {

constexpr double barWidth = 6;
constexpr double labelLeft = 14;
constexpr double nameLeft = 33;
constexpr double countWidth = 74;  // fits "P1 has 1 of 2"

std::vector<Rung> rungsOf(const Scene& scene, const Attempt& attempt) {
    const bool multi = scene.after.dials.multi;
    std::vector<Rung> shown;
    if (!multi || attempt.slot == 0) shown = {Rung::prepare, Rung::promise};
    const bool second = attempt.has(Rung::accept) || attempt.has(Rung::accepted);
    // An acceptor driven by hand needs no phase 1.
    if (!multi && second && !attempt.has(Rung::prepare)) shown.clear();
    if ((multi && attempt.slot != 0) || (!multi && second)) {
        shown.push_back(Rung::accept);
        shown.push_back(Rung::accepted);
    }
    return shown;
}

double openHeight(const Scene& scene, const Block& block) {
    return titleHeight + scene.rungHeight * static_cast<double>(block.rungs.size());
}

double top(const Scene& scene, const Block& block, Rung rung) {
    const auto at = std::find(block.rungs.begin(), block.rungs.end(), rung);
    return block.top + titleHeight +
           scene.rungHeight * static_cast<double>(at - block.rungs.begin());
}

// Requests fan out from the top of their rung; the first reaches its acceptor first.
double stagger(const Scene& scene, std::size_t acceptor) {
    const double last = static_cast<double>(std::max<std::size_t>(1, scene.acceptors.size() - 1));
    return static_cast<double>(acceptor) / last;
}

struct RungLabel {
    const char* name;
    Phrase detail = {};
};

RungLabel rungLabel(const protocol::World& world, const Attempt& attempt, Rung rung) {
    const std::string owner = protocol::roleName('P', attempt.ballot.proposer) + " has ";
    const auto tally = [&](Reply reply, int count) {
        return revealing(quorumFact(reply), owner) + outOf(world, reply, count) +
               revealing(quorumFact(reply), "", " received");
    };
    RungLabel label{messageName(rung)};
    if (rung == Rung::promise) label.detail = tally(Reply::promise, attempt.promises);
    if (rung == Rung::accept) {
        label.detail = revealing(valueFact, elided(valueWords(world, attempt.value), countWidth,
                                                   size::small, Weight::semibold));
    }
    // No proposer counts the responses to a request that was sent by hand.
    if (rung == Rung::accepted &&
        (attempt.slot != 0 || attempt.accepts > 0 || attempt.has(Rung::prepare)))
        label.detail = tally(Reply::acceptance, attempt.accepts);
    return label;
}

bool isMet(const Scene& scene, const Attempt& attempt, Rung rung) {
    if (rung == Rung::promise) return attempt.promises >= scene.after.quorum1();
    return rung == Rung::accepted && attempt.accepts >= scene.after.quorum2();
}

ItemId idOf(const Attempt& attempt) {
    const std::string ballot = protocol::ballotText(attempt.ballot);
    return attempt.slot == 0 ? ItemId("attempt", ballot) : ItemId("attempt", ballot, attempt.slot);
}

std::string titleOf(const Scene& scene, const Attempt& attempt) {
    const std::string ballot = protocol::ballotText(attempt.ballot);
    if (attempt.slot != 0) return "Slot " + std::to_string(attempt.slot) + ", ballot " + ballot;
    return "Ballot " + ballot + (scene.after.dials.multi ? ", for all slots" : "");
}

// A message that arrived, or was lost on its way.
void addLeg(Mark& mark, const std::string& key, const Leg& leg, Way way, Ink ink, bool answer) {
    if (leg.delivery == Delivery::absent) return;
    const bool refused = leg.refused;
    const Ink own = refused ? Ink::no : ink;
    if (leg.delivery == Delivery::flying) {
        Style faint = stroked(own, 1.2, Dash::dotted);
        faint.opacity = 0.5;
        mark.add(key, segment(way.from, way.to), faint);
        return;
    }
    if (leg.lit) mark.add(key + "-lit", segment(way.from, way.to), stroked(Ink::lit, 9));
    if (leg.delivery == Delivery::lost) {
        // Just short of who should have got it, and so on nobody else's line.
        const double across = std::max(35.0, std::abs(way.to.x - way.from.x));
        const Point at = between(way.from, way.to, 1 - 14 / across);
        mark.add(key, segment(way.from, at), stroked(Ink::no, 1.4, Dash::dashed));
        mark.add(key + "-disc", Circle{at, 6}, outlined(Ink::ground, Ink::no, 1.4));
        mark.add(key + "-cross", crossGlyph(at, 6.5), stroked(Ink::no, 1.7));
        return;
    }
    const Point along = unit(way.to - way.from);
    const Point end = way.to - along * (refused ? 8 : 9);
    const Style style = stroked(own, 1.8, answer ? Dash::dashed : Dash::solid);
    mark.add(key, segment(way.from, end), style);
    if (refused) {
        const Point at = way.to - along * 7;
        mark.add(key + "-disc", Circle{at, 6}, filled(Ink::no));
        mark.add(key + "-cross", crossGlyph(at, 6), stroked(Ink::no.on(), 1.6));
    } else {
        mark.add(key + "-tip", arrowHead(way.to - along * 5, along, 10, 8), filled(own));
    }
}

// What a promise reports is written where its arrow leaves the acceptor.
void addReport(Mark& mark, const std::string& key, const Leg& leg, Way way, const Scene& scene) {
    if (leg.report.empty() || leg.delivery == Delivery::lost) return;
    const double size = size::small;
    const std::string text = elided(leg.report, scene.pitch - 6, size);
    const double width = textWidth(text, size) + 6;
    const Point at = way.from;
    mark.add(key + "-plate", Box{around(at, {width, 16}), 4}, outlined(Ink::panel, Ink::line, 1));
    mark.label(key + "-report", text, at, size, Weight::regular, Ink::text);
}

class Ladder {
public:
    Ladder(Figure& figure, const Scene& scene) : figure_(figure), scene_(scene) {}

    void add() {
        addLines();
        if (scene_.attempts.empty()) addHint();
        if (scene_.hidden > 0) addHidden();
        for (const Block& block : scene_.blocks)
            block.open ? addOpen(block) : addClosed(block);
    }

private:
    void addLines() {
        Mark& mark = addMark(figure_, {"ladder", "lines"}, Role::decoration, Layer::backdrop);
        int count = 0;
        const auto line = [&](double x, double to) {
            mark.add("line-" + std::to_string(++count),
                     segment({x, scene_.ladder.y + ladderPadding}, {x, to}),
                     stroked(Ink::line, 1.6));
        };
        for (const double x : scene_.proposers)
            line(x, scene_.ladder.bottom());
        for (const double x : scene_.acceptors)
            line(x, scene_.feet.y);
        for (const double x : scene_.learners)
            line(x, scene_.feet.y);
    }

    void addHint() {
        Mark& mark = addMark(figure_, {"ladder", "hint"}, Role::note, Layer::nodes,
                             scene_.ladder.center(), "No ballot has started yet.");
        const std::string text = "No ballot has started yet.";
        const double width = textWidth(text, size::label) + 20;
        mark.add("plate", Box{around({}, {width, 26}), 6}, filled(Ink::ground));
        mark.label("words", text, {0, 0}, size::label, Weight::regular, Ink::muted);
    }

    void addHidden() {
        Mark& mark = addMark(figure_, {"ladder", "hidden"}, Role::note, Layer::nodes,
                             scene_.ladder.corner());
        // How many there were in a long run is not looked up.
        const std::string text =
            scene_.hidden == 1 ? "1 older ballot is not shown" : "older ballots are not shown";
        mark.description = text + '.';
        plate(mark, text, labelLeft, 9);
        mark.label("words", text, {labelLeft, 9}, size::small, Weight::regular, Ink::muted,
                   Anchor::start);
    }

    // Words that lie across the lines hide them.
    static void plate(Mark& mark, const std::string& text, double x, double y) {
        const double width = textWidth(text, size::small, Weight::semibold);
        mark.add("plate", Box{{x - 3, y - 9, width + 6, 18}, 4}, filled(Ink::ground));
    }

    void addBar(Mark& mark, const Block& block, Ink ink) {
        mark.add("bar", Box{{0, 0, barWidth, block.height}, 3}, filled(ink));
    }

    void addClosed(const Block& block) {
        const Attempt& attempt = *block.attempt;
        const Ink ink = inkOf(scene_.after, attempt.ballot);
        Mark mark = markOf(block);
        addBar(mark, block, ink);
        const std::string name = protocol::ballotText(attempt.ballot);
        const double left = labelLeft + textWidth(name, size::small, Weight::bold) + 8;
        const Phrase line = shortLineOf(scene_.after, attempt);
        const double middle = block.height / 2;
        plate(mark, line.text, left, middle);
        mark.label("name", name, {labelLeft, middle}, size::small, Weight::bold, ink,
                   Anchor::start);
        mark.label("line", line, {left, middle}, size::small, Weight::regular, Ink::muted,
                   Anchor::start);
        figure_.marks.push_back(std::move(mark));
    }

    void addOpen(const Block& block) {
        const Attempt& attempt = *block.attempt;
        const Ink ink = inkOf(scene_.after, attempt.ballot);
        Mark mark = markOf(block);
        addBar(mark, block, ink);
        std::string title = titleOf(scene_, attempt);
        if (attempt.abandoned) title += ", abandoned";
        plate(mark, title, labelLeft, 9);
        mark.label("title", title, {labelLeft, 9}, size::small, Weight::bold,
                   attempt.abandoned ? Ink::no : ink, Anchor::start);
        for (const Rung rung : block.rungs)
            addLabel(mark, block, rung, ink);
        figure_.marks.push_back(std::move(mark));
        for (const Rung rung : block.rungs)
            addRung(block, rung, ink);
    }

    Mark markOf(const Block& block) const {
        const Attempt& attempt = *block.attempt;
        return markAt(idOf(attempt), Role::note, Layer::links, {scene_.ladder.x, block.top},
                      titleOf(scene_, attempt) + progressOf(scene_.after, attempt) + '.');
    }

    // "1b Promise P1 has 1 of 2". A narrow column wraps the detail, and the narrowest drops the
    // phase.
    void addLabel(Mark& mark, const Block& block, Rung rung, Ink ink) {
        const Attempt& attempt = *block.attempt;
        const double y = top(scene_, block, rung) - block.top + scene_.rungHeight / 2;
        const std::string key = phaseName(rung);
        const bool met = isMet(scene_, attempt, rung);
        const Weight weight = met ? Weight::semibold : Weight::regular;
        const double right = scene_.labels - 4;
        const bool hasPhase = nameLeft + countWidth <= right;
        const double left = hasPhase ? nameLeft : labelLeft;
        const RungLabel label = rungLabel(scene_.after, attempt, rung);
        const double inLine = left + textWidth(label.name, size::small, weight) + 8;
        const bool wraps = !label.detail.empty() &&
                           inLine + textWidth(label.detail.text, size::small, weight) > right;
        const double firstLine = wraps ? y - 6 : y;
        const Ink textInk = met ? Ink::text : Ink::muted;
        if (hasPhase)
            mark.label(key, key, {labelLeft, firstLine}, size::small, Weight::bold, ink,
                       Anchor::start);
        mark.label(key + "-words", label.name, {left, firstLine}, size::small, weight, textInk,
                   Anchor::start);
        if (label.detail.empty()) return;
        mark.label(key + "-detail", label.detail, wraps ? Point{left, y + 6} : Point{inLine, y},
                   size::small, weight, textInk, Anchor::start);
    }

    void addRung(const Block& block, Rung rung, Ink ink) {
        Mark mark =
            markAt(idOf(*block.attempt).child(phaseName(rung)), Role::decoration, Layer::links);
        const auto& legs = block.attempt->of(rung);
        const bool answer = rung == Rung::promise || rung == Rung::accepted;
        for (std::size_t i = 0; i < legs.size(); ++i) {
            const std::string key = "A" + std::to_string(i + 1);
            const Way way = legWay(scene_, block, rung, i);
            addLeg(mark, key, legs[i], way, ink, answer);
            mark.lit = mark.lit || legs[i].lit;
        }
        if (rung == Rung::accepted) addLearns(mark, block, ink);
        if (rung == Rung::promise) {
            for (std::size_t i = 0; i < legs.size(); ++i)
                addReport(mark, "A" + std::to_string(i + 1), legs[i],
                          legWay(scene_, block, rung, i), scene_);
        }
        if (!mark.parts.empty()) figure_.marks.push_back(std::move(mark));
    }

    void addLearns(Mark& mark, const Block& block, Ink ink) {
        const auto& learns = block.attempt->learns;
        for (std::size_t i = 0; i < learns.size(); ++i) {
            for (std::size_t j = 0; j < learns[i].size(); ++j) {
                const std::string key = 'A' + std::to_string(i + 1) + "-L" + std::to_string(j + 1);
                addLeg(mark, key, learns[i][j], learnWay(scene_, block, i, j), ink, true);
                mark.lit = mark.lit || learns[i][j].lit;
            }
        }
    }

    Figure& figure_;
    const Scene& scene_;
};

}  // namespace

Ink inkOf(const protocol::World& world, const protocol::Ballot& ballot) {
    if (ballot.none()) return Ink::muted;
    const auto proposers = static_cast<unsigned>(world.proposers.size());
    // Red is left out, because it means a rejection here.
    static constexpr unsigned colors[] = {0, 1, 3, 5, 2};
    return Ink::series(
        colors[((ballot.round - 1) * proposers + ballot.proposer) % std::size(colors)]);
}

double rungHeightFor(std::size_t acceptors) {
    return acceptors <= 3 ? 38 : acceptors <= 5 ? 46 : 58;
}

bool Scene::way(const Packet<protocol::Message>& packet, Point& from, Point& to) const {
    const Attempt* attempt = attemptOf(attempts, after, packet.body);
    for (const Block& block : blocks) {
        if (block.attempt != attempt) continue;
        const auto* sender = after.acceptorOn(packet.from);
        const auto* receiver = after.acceptorOn(packet.to);
        const auto* acceptor = protocol::isRequest(packet.body) ? receiver : sender;
        if (!acceptor) return false;
        const auto* learner = after.learnerOn(packet.to);
        const bool learns = std::holds_alternative<protocol::Learn>(packet.body);
        if (learns && !learner) return false;
        const Rung rung = rungOf(packet.body, *attempt, after, acceptor->server);
        Way found = learns ? learnWay(*this, block, acceptor->number, learner->number)
                           : legWay(*this, block, rung, acceptor->number);
        if (!block.open) found.from.y = found.to.y = block.top + block.height / 2;
        from = found.from;
        to = found.to;
        return true;
    }
    return false;
}

Way legWay(const Scene& scene, const Block& block, Rung rung, std::size_t acceptor) {
    const bool answer = rung == Rung::promise || rung == Rung::accepted;
    const double height = scene.rungHeight;
    const double y = top(scene, block, rung);
    const double part = stagger(scene, acceptor);
    const Point proposer{scene.proposers[block.attempt->ballot.proposer],
                         y + (answer ? height - 12 + 8 * part : 2 + 8 * part)};
    const Point end{scene.acceptors[acceptor],
                    y + (answer ? 2 + (height - 18) * part : 12 + (height - 16) * part)};
    return answer ? Way{end, proposer} : Way{proposer, end};
}

Way learnWay(const Scene& scene, const Block& block, std::size_t acceptor, std::size_t learner) {
    const Way leg = legWay(scene, block, Rung::accepted, acceptor);
    const double y = top(scene, block, Rung::accepted);
    const double part = stagger(scene, acceptor);
    return {leg.from, {scene.learners[learner], y + 14 + (scene.rungHeight - 18) * part}};
}

namespace {

// With rungs as high as the scene says. Returns how many are open; none if they overflow.
std::ptrdiff_t stackBlocks(Scene& scene) {
    scene.hidden = 0;
    // From the latest back, as many as there is room for: open ones, then lines.
    double room = scene.ladder.height - ladderPadding + 2;
    std::vector<Block> blocks;
    for (std::size_t i = scene.attempts.size(); i > 0; --i) {
        Block block{&scene.attempts[i - 1], true, 0, 0, {}};
        block.rungs = rungsOf(scene, *block.attempt);
        const double reserve = i > 1 ? closedHeight + blockGap : 0;
        const bool stillOpen = blocks.empty() || blocks.back().open;
        block.open = blocks.empty() || (stillOpen && openHeight(scene, block) + reserve <= room);
        block.height = block.open ? openHeight(scene, block) : closedHeight - 4;
        if (block.height > room && !blocks.empty()) {
            scene.hidden = static_cast<int>(i);
            break;
        }
        const bool both = block.open || stillOpen;
        room -= block.height + (both ? blockGap : 6);
        blocks.push_back(block);
    }
    if (scene.hidden > 0 && blocks.size() > 1 && !blocks.back().open) {
        blocks.pop_back();
        ++scene.hidden;
    }
    // What is left of the room opens others, the latest first.
    for (Block& block : blocks) {
        const double more = openHeight(scene, block) + blockGap - block.height - 6;
        if (scene.hidden > 0 || block.open || block.rungs.empty() || more > room) continue;
        block.open = true;
        block.height = openHeight(scene, block);
        room -= more;
    }
    std::reverse(blocks.begin(), blocks.end());
    double y = scene.ladder.y + ladderPadding + (scene.hidden > 0 ? closedHeight : 0);
    for (std::size_t i = 0; i < blocks.size(); ++i) {
        blocks[i].top = y;
        y += blocks[i].height + (blocks[i].open ? blockGap : 6);
    }
    scene.blocks = std::move(blocks);
    if (y - blockGap > scene.feet.y) return 0;
    return std::count_if(scene.blocks.begin(), scene.blocks.end(),
                         [](const Block& block) { return block.open; });
}

}  // namespace

void placeBlocks(Scene& scene) {
    const double usual = rungHeightFor(scene.acceptors.size());
    double best = usual * lowestRung;
    std::ptrdiff_t most = 0;
    for (const double share : {1.0, 0.9, 0.8, lowestRung}) {
        scene.rungHeight = usual * share;
        const std::ptrdiff_t open = stackBlocks(scene);
        if (open > most) best = scene.rungHeight;
        most = std::max(most, open);
    }
    scene.rungHeight = best;
    stackBlocks(scene);
}

void addLadder(Figure& figure, const Scene& scene) { Ladder(figure, scene).add(); }

Ink messageInk(const protocol::World& world, const protocol::Message& message) {
    return std::holds_alternative<protocol::Nack>(message)
               ? Ink::no
               : inkOf(world, protocol::ballotOf(message));
}

Mark messageMark(const protocol::World& world, const FlyingPacket& packet, const Flight& flight,
                 bool isNew) {
    Mark mark = packetMark(packet.id, flight, isNew);
    const MessageWords words = wordsOf(world, packet);
    mark.description = words.sentence();
    mark.tip = words.tip(packet.sent, packet.due, packet.id);
    const PacketLook look = std::holds_alternative<protocol::Nack>(packet.body) ? PacketLook::no
                            : protocol::isRequest(packet.body) ? PacketLook::request
                                                               : PacketLook::yes;
    addPacketShape(mark, look, messageInk(world, packet.body), flight.to - flight.from, packetSize);
    return mark;
}

void addLadderMark(Figure& figure, Mark mark) {
    if (findMark(figure, mark.id.key())) {
        if (mark.of.empty()) mark.of = mark.id;
        mark.id = mark.id.child("ballots");
    }
    figure.marks.push_back(std::move(mark));
}

void addPackets(Figure& figure, const Scene& scene) {
    std::vector<Point> starts;
    for (const FlyingPacket& packet : scene.after.cluster.packets) {
        Point from;
        Point to;
        if (!scene.way(packet, from, to)) continue;
        const Point along = unit(to - from);
        // A message starts a little on its way, where it can be told apart, and a copy behind it.
        const auto* promise = std::get_if<protocol::Promise>(&packet.body);
        const bool passesReport = promise && !promise->accepted.empty();
        Point start = from + along * (passesReport ? std::min(scene.pitch / 2 + 8, 46.0) : 12);
        while (std::find(starts.begin(), starts.end(), start) != starts.end())
            start = start + along * 18;
        starts.push_back(start);
        const Flight way{start, to - along * 8, packet.sent.count(), packet.due.count()};
        addLadderMark(figure,
                      messageMark(scene.after, packet, way, !scene.before.cluster.find(packet.id)));
    }
}

}  // namespace lockstep::figures::paxos
