// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/shard/shard_figure.h"

#include <algorithm>

#include "figures/board.h"
#include "figures/brief_board.h"
#include "figures/hush.h"
#include "figures/legend.h"
#include "figures/shard/scene.h"

namespace lockstep::figures::shard {
namespace {

constexpr double headHeight = 94;
constexpr double gap = 12;
constexpr double briefRouter = 214;
constexpr double inset = 5;       // around the cards of a shard with replicas
constexpr double groupHead = 26;  // above them

// Clients to the left, the router to the right of them.
void placeHeads(Scene& scene, const Rect& area) {
    const auto count = static_cast<double>(scene.after.clients.size());
    const double part = scene.after.clients.size() == 1 ? 0.48 : 0.4;
    const double routerWidth = std::clamp(area.width * part, 230.0, 400.0);
    const double room = area.width - routerWidth - gap * count;
    const double width = std::min(300.0, room / count);
    for (std::size_t i = 0; i < scene.after.clients.size(); ++i)
        scene.clients.push_back(
            {area.x + (width + gap) * static_cast<double>(i), area.y, width, headHeight});
    scene.router = {area.right() - routerWidth, area.y, routerWidth, headHeight};
    scene.upperLane = area.y + headHeight + 16;
}

void placeShards(Scene& scene, const Rect& area) {
    const auto count = static_cast<double>(scene.after.shards.size());
    const double between = std::clamp(area.height * 0.27, 104.0, 190.0);
    const double top = area.y + headHeight + between;
    const double width = (area.width - gap * (count - 1)) / count;
    for (std::size_t i = 0; i < scene.after.shards.size(); ++i)
        scene.shards.push_back(
            {area.x + (width + gap) * static_cast<double>(i), top, width, area.bottom() - top});
    scene.shardTop = top;
    scene.lowerLane = top - 22;
}

// Low heads, and cards with room for four rows.
void placeBriefly(Scene& scene, const Rect& area) {
    constexpr double heads = 74;
    constexpr double apart = 6;
    const auto row = [](std::size_t count, const Rect& room) {
        const double pitch = (room.width + apart) / static_cast<double>(count);
        std::vector<Rect> boxes(count, {room.x, room.y, pitch - apart, room.height});
        for (std::size_t i = 0; i < count; ++i)
            boxes[i].x += pitch * static_cast<double>(i);
        return boxes;
    };
    scene.router = {area.right() - briefRouter, area.y, briefRouter, heads};
    scene.clients =
        row(scene.after.clients.size(), {area.x, area.y, area.width - briefRouter - apart, heads});
    const double cards = std::max(172.0, area.height * 0.54);
    scene.shardTop = area.bottom() - cards;
    scene.shards = row(scene.after.shards.size(), {area.x, scene.shardTop, area.width, cards});
    scene.upperLane = area.y + heads + 16;
    scene.lowerLane = scene.shardTop - 18;
}

Size briefSize(const core::World& world) {
    return {std::max({leastBrief.width, 124.0 * static_cast<double>(world.shards.size()),
                      briefRouter + 168.0 * static_cast<double>(world.clients.size())}),
            leastBrief.height};
}

// The servers of a shard side by side in a frame.
void placeGroups(Scene& scene, const Rect& area) {
    const auto replicas = static_cast<std::size_t>(scene.after.dials.replicas);
    const auto count = static_cast<double>(scene.after.shards.size() / replicas);
    const auto each = static_cast<double>(replicas);
    const double between = std::clamp(area.height * 0.24, 100.0, 190.0);
    const double top = area.y + headHeight + between;
    const double width = (area.width - gap * (count - 1)) / count;
    const double card = (width - 2 * inset - inset * (each - 1)) / each;
    for (std::size_t i = 0; i < scene.after.shards.size(); ++i) {
        const auto group = static_cast<double>(i / replicas);
        const double left = area.x + (width + gap) * group;
        if (i % replicas == 0) scene.groups.push_back({left, top, width, area.bottom() - top});
        const double x = left + inset + (card + inset) * static_cast<double>(i % replicas);
        scene.shards.push_back({x, top + groupHead, card, area.bottom() - top - groupHead - inset});
    }
    scene.shardTop = top;
    scene.lowerLane = top - 22;
}

// So wide that the cards of many servers can be read, if smaller.
Size leastFor(const core::World& world) {
    Size size = BoardSizes().least;
    if (world.dials.replicas > 1)
        size.width = std::max(size.width, 92.0 * static_cast<double>(world.shards.size()));
    return size;
}

// Says of a client or of a shard's server that a partition keeps it from the router.
void addCutOff(Figure& figure, const Scene& scene) {
    const auto& cluster = scene.after.cluster;
    if (!cluster.partitioned) return;
    const auto side = cluster.machine(scene.after.router.server).group;
    const auto add = [&](ServerId id, Point center) {
        if (cluster.machine(id).group == side) return;
        const std::string& name = scene.name(id);
        Mark& mark = addMark(figure, "cut-off/" + name, Role::note, center,
                             name + " is cut off from the router.");
        mark.of = "server/" + name;
        mark.add("tag", Box{{-24, -8, 48, 16}, 8}, outlined(Ink::no.soft(), Ink::no, 1.2));
        mark.label("words", "cut off", {0, 0}, size::small, Weight::semibold, Ink::no);
    };
    for (const core::Client& client : scene.after.clients) {
        const Rect& box = scene.box(client.server);
        add(client.server, {box.right() - 32, scene.brief ? box.bottom() + 2 : box.y + 16});
    }
    for (const core::Shard& shard : scene.after.shards) {
        const Rect& card = scene.box(shard.server);
        add(shard.server, {card.center().x, scene.brief ? card.y - 2 : card.bottom() - 14});
    }
}

}  // namespace

const Rect& Scene::box(ServerId id) const {
    for (std::size_t i = 0; i < after.shards.size(); ++i)
        if (after.shards[i].server == id) return shards[i];
    for (std::size_t i = 0; i < after.clients.size(); ++i)
        if (after.clients[i].server == id) return clients[i];
    return router;
}

Ink inkOf(const core::World& world, ServerId shard) {
    const core::Shard* wanted = world.shardOn(shard);
    unsigned place = 0;
    for (const core::Shard& one : world.shards) {
        if (wanted && one.server == wanted->id) return Ink::series(place);
        if (one.server == one.id) ++place;
    }
    return Ink::muted;
}

Figure shardFigure(const Moment& moment, const FigureOptions& options) {
    const auto& after = moment.after->as<core::World>();
    const bool brief = options.brief && after.dials.replicas == 1 &&
                       briefSize(after).width < leastFor(after).width;
    return board(
        moment, options,
        {"Nothing has been asked yet. The directory says which shard owns what.", describe(after)},
        [&](Figure& figure, const Rect& area) {
            Scene scene{moment, brief};
            if (brief) {
                placeBriefly(scene, widened(area));
            } else {
                placeHeads(scene, area);
                after.dials.replicas > 1 ? placeGroups(scene, area) : placeShards(scene, area);
            }
            addGroups(figure, scene);
            addCards(figure, scene);
            addHeads(figure, scene);
            addCutOff(figure, scene);
            addPackets(figure, scene);
        },
        brief ? briefBoard(options, briefSize(after)) : BoardSizes{leastFor(after)});
}

namespace {

// Whether a directory is out of date, and in what. Its bar can still be compared with the shards.
void hush(Figure& figure) {
    dropParts(figure, "server/", {"fresh"});
    for (Mark& mark : figure.marks) {
        const std::size_t last = mark.tip.text.rfind('\n');
        const bool isSaid = mark.tip.text.find("up to date", last) != std::string::npos ||
                            mark.tip.text.find("out of date", last) != std::string::npos;
        if (isSaid) mark.tip.text.erase(last);
    }
}

// One table on three servers, and a row on its way.
void emblem(Mark& mark) {
    const int rows[] = {3, 3, 2};
    for (int server = 0; server < 3; ++server) {
        const Ink ink = Ink::series(static_cast<unsigned>(server));
        for (int row = 0; row < rows[server]; ++row)
            mark.add("row" + std::to_string(3 * server + row),
                     Box{{42.0 * server - 58, 22.0 - 14 * row, 32, 11}, 2.5},
                     outlined(ink.soft(), ink, 2.2));
    }
    mark.add("way", segment({1, -16}, {30, -16}), stroked(Ink::request, 2.4));
    mark.add("end", arrowHead({36, -16}, {1, 0}, 12, 12), filled(Ink::request));
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    catalog.add({"shard",
                 shardFigure,
                 legend,
                 {{"rows", "Rows of each shard", {"rows"}, {}, {}, {}, true},
                  {"requests", "Requests to each shard", {"requests"}, {}, {}, {}, true},
                  {"load", "Requests to each shard over time", {"requests"}},
                  {"redirects", "Redirects followed", {"redirects"}}},
                 {},
                 hush,
                 emblem});
}

namespace {

std::function<void(Mark&)> packet(PacketLook look) { return packetIcon(look, inkOfPacket(look)); }

std::function<void(Mark&)> row(RowLook look, const char* text) {
    return [=](Mark& mark) {
        addRowShape(mark, look, Ink::series(0), around({}, {iconWidth, 20}), text);
    };
}

std::function<void(Mark&)> role(const char* name) {
    return [=](Mark& mark) { addRole(mark, name, -46, 0, iconWidth); };
}

void addPieces(Mark& mark) {
    const double widths[] = {34, 24, 34};
    double x = -46;
    for (unsigned i = 0; i < 3; ++i) {
        const Ink ink = Ink::series(i);
        const std::string name = "S" + std::to_string(i + 1);
        mark.add(name, Box{{x, -9, widths[i], 18}, 2}, outlined(ink.soft(), ink, 1));
        mark.write(name + "-name", name, {x + widths[i] / 2, 4}, size::small, Weight::semibold, ink,
                   Anchor::middle);
        x += widths[i];
    }
}

void addWay(Mark& mark) {
    mark.add("way", segment({-40, 0}, {32, 0}), stroked(Ink::series(1), 1.6, Dash::dashed));
    mark.add("tip", arrowHead({36, 0}, {1, 0}, 10, 9), filled(Ink::series(1)));
}

}  // namespace

Figure legend(Size room) {
    return legendOf(
        "shards",
        {{"",
          {
              {"Directory", "who owns which keys, as far as its holder knows", addPieces},
              {"Row", "each shard's rows look the same", row(RowLook::plain, "x=1")},
              {"Going", "sent to another shard; nobody may touch it",
               row(RowLook::onItsWay, "x=1")},
              {"New", "already here, but its place is not", row(RowLook::arriving, "x=1")},
              {"Held", "promised to a write over two shards", row(RowLook::held, "x=1")},
              {"A move", "from the owner to the shard that takes over", addWay},
              {"Primary", "the one server of a shard that answers for it", role("primary")},
              {"Follower", "has a copy, and takes the primary's place", role("follower")},
              {"Old primary", "does not know that its epoch is over", role("old primary")},
              {"Out", "is behind, and asks to follow", role("out")},
              {"Request", "a question, or an order", packet(PacketLook::request)},
              {"Answer", "done, stored, ready, or a vote for yes", packet(PacketLook::yes)},
              {"Refusal", "try again, abort, or a vote for no", packet(PacketLook::no)},
              {"Redirect", "MOVED: remember it; ASK: just this once", packet(PacketLook::redirect)},
              {"A row on its way", "or a copy; it looks like its old shard's rows",
               packetIcon(PacketLook::row, Ink::series(0))},
              {"Beat", "a primary tells its followers that it is there", packet(PacketLook::beat)},
          }}},
        room, denseLegend);
}

}  // namespace lockstep::figures::shard
