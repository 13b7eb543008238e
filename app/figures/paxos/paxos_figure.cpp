// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of Paxos: the ladder of phases between the roles, a rung a phase, the acceptors'
// registers at its feet, and apart from all of them what an observer sees chosen.
#include <algorithm>

#include "figures/board.h"
#include "figures/brief_board.h"
#include "figures/caption.h"
#include "figures/hush.h"
#include "figures/legend.h"
#include "figures/paxos/scene.h"

namespace lockstep::figures::paxos {
namespace {

constexpr double margin = 16;
constexpr double headsHeight = 84;
constexpr double feetHeight = 48;
constexpr double observerHeight = 36;
constexpr double labelsWidth = 138;
constexpr double registerPitch = 84;  // where "1.P2=blue" is whole
constexpr double sidePitch = 58;      // where "accepting" is
constexpr double tableWidth = 240;    // the least of the slot table
constexpr double tableGap = 24;
// Below the least size the picture is laid out for it all the same and shown smaller.
constexpr double leastLadderWidth = 480;
// In a brief picture the labels reach up to the line of the first proposer.
constexpr double briefLabels = 72;
constexpr double briefSide = 56;
constexpr double briefPitch = 52;

double briefColumns(const protocol::World& world) {
    return briefSide * (static_cast<double>(world.proposers.size() + world.learners.size()) - 0.5) +
           briefPitch * static_cast<double>(world.acceptors.size());
}

Size briefSize(const protocol::World& world) {
    const double rungsMore = 4 * (rungHeightFor(world.acceptors.size()) - rungHeightFor(3));
    return {std::max(leastBrief.width, margin + briefLabels + briefColumns(world)),
            leastBrief.height + lowestRung * rungsMore + (world.dials.together ? 14 : 0)};
}

// Nine of each role need room.
double leastWidth(const protocol::World& world) {
    const auto roles = static_cast<double>(world.proposers.size() + world.acceptors.size() +
                                           world.learners.size());
    return std::max(leastLadderWidth, labelsWidth + 62 * roles + 30);
}

// Room for heads, a whole ballot with a line above it, registers and observer. In a slot a ballot
// has two rungs, for its phase 1 is shown apart.
double leastHeight(const protocol::World& world, bool caption) {
    const double rung = rungHeightFor(world.acceptors.size());
    const double ballot = world.dials.multi ? 70 + 2 * rung : titleHeight + 24 + 4 * rung;
    return margin + headsHeight + 14 + ballot + 8 + feetHeight + 12 + observerHeight + 2 +
           (caption ? captionHeight : 0);
}

// Where the slot table stands, and from which size on all has its room.
struct Layout {
    bool beside = false;  // to the right of the ladder, else below
    Size least;
    bool hasTable = false;
};

// A log of slots has no brief form.
bool isBrief(const protocol::World& world, const FigureOptions& options) {
    return options.brief && !world.dials.multi;
}

Layout layoutFor(const protocol::World& world, const FigureOptions& options) {
    const Size size = options.size;
    const std::vector<double>& page = options.room;
    if (isBrief(world, options)) return {false, briefBoard(options, briefSize(world)).least};
    Layout below{false, {leastWidth(world), leastHeight(world, options.caption)}};
    if (!world.dials.multi || !options.tables) return below;
    const Size table = slotTableSize(world, page, {tableWidth, 0});
    below.hasTable = true;
    Layout beside{true, below.least, true};
    beside.least.width += table.width + tableGap;
    beside.least.height = std::max(beside.least.height, table.height + 128);
    below.least.height += table.height + 14;
    const auto room = [&](const Layout& layout) {
        return std::min(size.width / layout.least.width, size.height / layout.least.height);
    };
    const bool bothFit = room(below) >= 1 && room(beside) >= 1;
    const bool isWide = size.width > 1.4 * size.height;
    return (bothFit ? isWide : room(beside) > room(below)) ? beside : below;
}

void divide(Scene& scene, Rect area, const Layout& layout) {
    if (layout.hasTable && layout.beside) {
        const double most = std::min(area.width * 0.4,
                                     area.width - leastWidth(scene.after) + 2 * margin - tableGap);
        const Size size =
            slotTableSize(scene.after, scene.page, {std::max(tableWidth, most), area.height});
        scene.table = {area.right() - size.width, area.y + 40, size.width, size.height};
        area.width -= size.width + tableGap;
    } else if (layout.hasTable) {
        const Size size = slotTableSize(scene.after, scene.page, {area.width, area.height});
        scene.table = {area.x + 8, area.bottom() - size.height, size.width, size.height};
        area.height -= size.height + 14;
    }
    scene.observer = {area.x + 4, area.bottom() - observerHeight - 2, area.width - 8,
                      observerHeight};
    scene.feet = {area.x, scene.observer.y - feetHeight - 12, area.width, feetHeight};
    // Which server it is on takes a line more.
    const double heads = headsHeight + (scene.after.dials.together ? 14 : 0);
    scene.heads = {area.x, area.y, area.width, heads};
    scene.ladder = {area.x, area.y + heads, area.width, scene.feet.y - area.y - heads - 8};
}

void divideBriefly(Scene& scene, const Rect& area) {
    const auto& cluster = scene.after.cluster;
    const bool isSlow =
        std::any_of(scene.after.proposers.begin(), scene.after.proposers.end(),
                    [&](const auto& one) { return cluster.machine(one.server).slow > 1; });
    double heads = 76;
    for (const bool hasNote : {scene.after.dials.together, cluster.partitioned, isSlow})
        heads += hasNote ? 14 : 0;
    scene.observer = {area.x, area.bottom() - 26, area.width, 26};
    scene.feet = {area.x, scene.observer.y - 44, area.width, 36};
    scene.heads = {area.x, area.y, area.width, heads};
    scene.ladder = {area.x, area.y + heads, area.width, scene.feet.y - area.y - heads - 2};
}

// Proposers, acceptors and learners from left to right, with a gap between the roles. Where room
// is short the acceptors keep more of it, for their registers have the longest words.
void placeColumns(Scene& scene) {
    const protocol::World& world = scene.after;
    scene.labels = labelsWidth;
    const auto acceptors = static_cast<double>(world.acceptors.size());
    const auto others = static_cast<double>(world.proposers.size() + world.learners.size());
    const double gaps = 0.35 * (world.learners.empty() ? 1 : 2);
    const double room = scene.ladder.width - scene.labels - 4;
    scene.side = std::min(150.0, room / (others + acceptors + gaps));
    scene.pitch = scene.side;
    if (scene.side < registerPitch) {
        scene.side = std::min(scene.side, sidePitch);
        scene.pitch = std::min(registerPitch, (room - (others + gaps) * scene.side) / acceptors);
    }
    const double gap = scene.brief ? 0 : 0.35 * scene.side;
    const double used = (others + gaps) * scene.side + acceptors * scene.pitch;
    double x = scene.ladder.x + scene.labels +
               std::max(0.0, (scene.ladder.width - scene.labels - used) / 2);
    if (scene.brief) {
        const double stretch = (scene.ladder.width - briefLabels) / briefColumns(world);
        scene.labels = briefLabels;
        scene.side = briefSide * std::min(stretch, 1.2);
        scene.pitch = (scene.ladder.width - briefLabels - scene.side * (others - 0.5)) / acceptors;
        x = scene.ladder.x + briefLabels - scene.side / 2;
    }
    const auto place = [&](std::vector<double>& into, std::size_t count, double pitch) {
        for (std::size_t i = 0; i < count; ++i) {
            into.push_back(x + pitch / 2);
            x += pitch;
        }
        x += gap;
    };
    place(scene.proposers, world.proposers.size(), scene.side);
    place(scene.acceptors, world.acceptors.size(), scene.pitch);
    place(scene.learners, world.learners.size(), scene.side);
}

// Two of three have accepted.
void emblem(Mark& mark) {
    const Point acceptors[] = {{-38, 0}, {0, 0}, {38, 0}};
    mark.add("majority", softHull({acceptors[0], acceptors[1]}, 21),
             outlined(Ink::yes.soft(), Ink::yes, 2, Dash::dashed));
    for (int i = 0; i < 3; ++i) {
        const std::string key = std::to_string(i);
        const bool accepted = i < 2;
        mark.add("acceptor" + key, Circle{acceptors[i], 14},
                 accepted ? filled(Ink::yes) : outlined(Ink::follower.soft(), Ink::follower, 2.4));
        if (accepted)
            mark.add("check" + key, checkGlyph(acceptors[i], 14), stroked(Ink::yes.on(), 3));
    }
}

}  // namespace

Figure paxosFigure(const Moment& moment, const FigureOptions& options) {
    const auto& after = moment.after->as<protocol::World>();
    const Layout layout = layoutFor(after, options);
    const BoardSizes sizes{layout.least, {780, 620}, margin / 2};
    const double need = std::min(options.size.width / layout.least.width,
                                 options.size.height / layout.least.height);
    const auto draw = [&](Figure& figure, const Rect& area) {
        Scene scene{moment, attemptsOf(moment), options.room, isBrief(after, options)};
        scene.brief ? divideBriefly(scene, widened(area)) : divide(scene, area, layout);
        placeColumns(scene);
        placeBlocks(scene);
        addLadder(figure, scene);
        addHeads(figure, scene);
        addRegisters(figure, scene);
        if (!scene.table.isEmpty()) addSlotTable(figure, scene);
        addPackets(figure, scene);
    };
    const char* quiet = isFresh(after)
                            ? "Nothing is proposed yet. Every acceptor is free."
                            : "The acceptors have already promised or accepted something.";
    return board(moment, options, {quiet, describe(after)}, draw, sizes,
                 std::min(growthFor(options.size, sizes), need));
}

void addTo(FigureCatalog& catalog) {
    catalog.add({"paxos", paxosFigure, legend, {}, measure, dropCounts, emblem});
}

namespace {

std::function<void(Mark&)> head(Look look, const char* name, bool up = true) {
    return [=](Mark& mark) {
        const Ink ink = look == Look::proposer ? Ink::series(0) : Ink::follower;
        addHeadShape(mark, look, up ? ink : Ink::down, up, name);
    };
}

std::function<void(Mark&)> packet(PacketLook look) {
    const Ink ink = look == PacketLook::request ? Ink::series(0) : inkOfPacket(look);
    return packetIcon(look, ink, packetSize);
}

void addArrow(Mark& mark, Dash dash, double way) {
    const Ink ink = Ink::series(0);
    mark.add("way", segment({-34 * way, -6}, {28 * way, 5}), stroked(ink, 1.8, dash));
    mark.add("tip", arrowHead({31 * way, 5.5}, {way, 0.18}, 10, 8), filled(ink));
}

void addRequestArrow(Mark& mark) { addArrow(mark, Dash::solid, 1); }
void addAnswerArrow(Mark& mark) { addArrow(mark, Dash::dashed, -1); }

void addRefusal(Mark& mark) {
    mark.add("way", segment({34, -6}, {-22, 5}), stroked(Ink::no, 1.8, Dash::dashed));
    mark.add("disc", Circle{{-27, 6}, 6}, filled(Ink::no));
    mark.add("cross", crossGlyph({-27, 6}, 6), stroked(Ink::no.on(), 1.6));
}

void addLost(Mark& mark) {
    mark.add("way", segment({-34, -6}, {8, 2}), stroked(Ink::no, 1.4, Dash::dashed));
    mark.add("disc", Circle{{8, 2}, 6}, outlined(Ink::ground, Ink::no, 1.4));
    mark.add("cross", crossGlyph({8, 2}, 6.5), stroked(Ink::no, 1.7));
}

void addBallots(Mark& mark) {
    const char* const names[] = {"1.P1", "1.P2"};
    for (unsigned i = 0; i < 2; ++i) {
        const double x = -42 + 44.0 * i;
        const Ink ink = Ink::series(i);
        mark.add(std::string("bar-") + names[i], Box{{x, -12, 6, 24}, 3}, filled(ink));
        mark.write(names[i], names[i], {x + 10, 4}, size::small, Weight::bold, ink);
    }
}

void addFoot(Mark& mark) {
    addRegister(mark, around({}, {70, 42}), "2.P1", Ink::series(2), "1.P1=x", Ink::series(0), false,
                1);
}

void addObserverMark(Mark& mark) {
    mark.add("bar", Box{around({}, {78, 28}), 7}, outlined(Ink::leader.soft(), Ink::leader, 1.6));
    mark.write("words", "x is chosen", {0, 4}, size::small, Weight::semibold, Ink::leader,
               Anchor::middle);
}

void addGap(Mark& mark) {
    mark.add("cell", Box{around({}, {48, 24}), 5},
             outlined(Ink::candidate.soft(), Ink::candidate, 1.6, Dash::dashed));
    mark.write("words", "gap", {0, 4}, size::small, Weight::semibold, Ink::candidate,
               Anchor::middle);
}

void addExecuted(Mark& mark) {
    mark.add("cell", Box{around({-14, 0}, {40, 24}), 5},
             outlined(Ink::leader.soft(), Ink::leader, 1.6));
    mark.add("line", segment({10, -16}, {10, 16}), stroked(Ink::text, 2.4));
}

}  // namespace

Figure legend(Size room) {
    return legendOf(
        "Paxos",
        {
            {"ROLES",
             {{"Proposer", "wants a value chosen; its phase below", head(Look::proposer, "P1")},
              {"Acceptor", "promises and accepts", head(Look::acceptor, "A1")},
              {"Learner", "finds out what is chosen", head(Look::learner, "L1")},
              {"Down", "an acceptor keeps its registers", head(Look::acceptor, "A2", false)},
              {"Registers", "above: promised; below: accepted", addFoot},
              {"Observer", "sees what no server knows", addObserverMark}}},
            {"LADDER",
             {{"Ballots", "in colours of their own, with their numbers", addBallots},
              {"Request", "1a prepare, 2a accept", addRequestArrow},
              {"Answer", "1b promise, 2b accepted, learn", addAnswerArrow},
              {"Refusal", "a higher ballot was promised", addRefusal},
              {"Lost", "ends on the way", addLost}}},
            {"IN FLIGHT, AND THE LOG",
             {{"Request", "on its way to an acceptor", packet(PacketLook::request)},
              {"Answer", "on its way back, or to a learner", packet(PacketLook::yes)},
              {"Refusal", "on its way back", packet(PacketLook::no)},
              {"Gap", "a slot before others, not chosen", addGap},
              {"Executed", "up to here, in order", addExecuted}}},
        },
        room);
}

}  // namespace lockstep::figures::paxos
