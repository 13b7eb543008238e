// SPDX-License-Identifier: GPL-3.0-or-later
// A sharded database: the clients and the router with their directories at the top, the shards
// with their rows at the bottom, and the messages between them.
#include <algorithm>

#include "figures/legend.h"
#include "figures/shard/scene.h"

namespace lockstep::figures::shard {
namespace {

constexpr double headHeight = 86;
constexpr double minRouterWidth = 200;
constexpr double inset = 5;       // around the cards of a shard with replicas
constexpr double groupHead = 26;  // above them

std::vector<Rect> columnsOf(const Rect& area, std::size_t count, double gap) {
    const double pitch = (area.width + gap) / static_cast<double>(count);
    std::vector<Rect> columns(count, {area.x, area.y, pitch - gap, area.height});
    for (std::size_t i = 0; i < count; ++i)
        columns[i].x += pitch * static_cast<double>(i);
    return columns;
}

Scene layOut(const StepOf<core::World>& step, const Rect& area) {
    Scene scene{step, area};
    const double gap = std::clamp(area.width / 60, 6.0, 12.0);
    const std::size_t clients = step.after.clients.size();
    const double routerWidth =
        std::clamp(area.width * (clients == 1 ? 0.48 : 0.36), minRouterWidth, 400.0);
    const double clientsWidth =
        std::min(area.width - routerWidth - gap, 300 * static_cast<double>(clients));
    scene.clients = columnsOf({area.x, area.y, clientsWidth, headHeight}, clients, gap);
    scene.router = {area.right() - routerWidth, area.y, routerWidth, headHeight};
    scene.upperLane = area.y + headHeight + 16;
    scene.shardTop = area.y + headHeight + std::min(area.height * 0.25, 190.0);
    scene.lowerLane = scene.shardTop - 20;

    const auto replicas = static_cast<std::size_t>(step.after.dials.replicas);
    const Rect below{area.x, scene.shardTop, area.width, area.bottom() - scene.shardTop};
    (replicas == 1 ? scene.shards : scene.groups) =
        columnsOf(below, step.after.shards.size() / replicas, gap);
    for (const Rect& group : scene.groups) {
        const Rect inside{group.x + inset, group.y + groupHead, group.width - 2 * inset,
                          group.height - groupHead - inset};
        for (const Rect& card : columnsOf(inside, replicas, inset))
            scene.shards.push_back(card);
    }
    return scene;
}

// With many shards or clients, the cards get narrower so that the text stays readable.
Size minimumSize(const core::World& world) {
    const auto servers = static_cast<double>(world.shards.size());
    const double heads = minRouterWidth + 150 * static_cast<double>(world.clients.size());
    if (world.dials.replicas > 1) return {std::max(97 * servers, std::min(heads, 620.0)), 370};
    return {std::min(std::max({372.0, 104 * servers, heads}), 620.0), 342};
}

// Says of a client or of a shard's server that a partition keeps it from the router.
void addCutOff(Figure& figure, const Scene& scene) {
    const auto& cluster = scene.after.cluster;
    if (!cluster.partitioned) return;
    const auto side = cluster.machine(scene.after.router.server).group;
    const auto add = [&](ServerId id, Point center) {
        if (cluster.machine(id).group == side) return;
        const std::string& name = scene.name(id);
        Mark& mark = addMark(figure, {"cut-off", name}, Role::note, center,
                             name + " is cut off from the router.");
        mark.of = {"server", name};
        mark.add("tag", Box{{-24, -8, 48, 16}, 8}, outlined(Ink::no.soft(), Ink::no, 1.2));
        mark.label("words", "cut off", {0, 0}, size::small, Weight::semibold, Ink::no);
    };
    for (const core::Client& client : scene.after.clients) {
        const Rect& box = scene.box(client.server);
        add(client.server, {box.right() - 32, box.y + 16});
    }
    for (const core::Shard& shard : scene.after.shards) {
        const Rect& card = scene.box(shard.server);
        add(shard.server, {card.center().x, card.bottom() - 14});
    }
}

Diagram diagram(const Moment& moment, const ViewState& /*view*/) {
    const StepOf<core::World> step(moment);
    const auto draw = [step](Figure& figure, const Rect& area) {
        const Scene scene = layOut(step, area);
        addGroups(figure, scene);
        addCards(figure, scene);
        addHeads(figure, scene);
        addCutOff(figure, scene);
        addPackets(figure, scene);
    };
    return {"No requests yet. The directory shows which shard owns which keys.",
            describe(step.after),
            {{"cluster", {{Dock::center, minimumSize(step.after), {868, 544}}}, draw}}};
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

std::function<void(Mark&)> packet(PacketLook look) { return packetIcon(look, inkOfPacket(look)); }

std::function<void(Mark&)> row(RowLook look, const char* text) {
    return [=](Mark& mark) {
        addRowShape(mark, look, Ink::series(0), around({}, {iconWidth, 20}), text);
    };
}

std::function<void(Mark&)> role(ReplicaRole which) {
    return [=](Mark& mark) { addRole(mark, which, -46, 0, iconWidth); };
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
              {"Primary", "the one server of a shard that answers for it",
               role(ReplicaRole::primary)},
              {"Follower", "has a copy, and takes the primary's place",
               role(ReplicaRole::follower)},
              {"Old primary", "does not know that its epoch is over",
               role(ReplicaRole::oldPrimary)},
              {"Out", "is behind, and asks to follow", role(ReplicaRole::out)},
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

void addTo(FigureCatalog& catalog) {
    catalog.add({.topic = "shard",
                 .diagram = diagram,
                 .legend = legend,
                 .charts = {{"rows", "Rows of each shard", {"rows"}, {}, {}, {}, true},
                            {"requests", "Requests to each shard", {"requests"}, {}, {}, {}, true},
                            {"load", "Requests to each shard over time", {"requests"}},
                            {"redirects", "Redirects followed", {"redirects"}}},
                 .emblem = emblem});
}

}  // namespace lockstep::figures::shard
