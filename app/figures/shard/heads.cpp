// SPDX-License-Identifier: GPL-3.0-or-later
// Clients and router: what each of them is about, and the directory that it goes by, as a bar in
// the shards' inks. Slots lie where they are; ranges are equally wide, because keys have no length;
// the arcs of a ring are added up for each shard.

#include "figures/shard/scene.h"
#include "shard/hash_slot.h"

namespace lockstep::figures::shard {
namespace {

struct Block {
    ServerId owner;
    double share = 0;
    std::string text;  // what begins there, for ranges
};

double shareOf(const core::Span& span, core::Scheme scheme) {
    const double whole = scheme == core::Scheme::slots    ? core::slotCount
                         : scheme == core::Scheme::modulo ? core::moduloNumbers
                                                          : 18446744073709551616.0;
    const double end = span.end.end ? whole : static_cast<double>(span.end.number);
    return (end - static_cast<double>(span.first.number)) / whole;
}

std::vector<Block> blocksOf(const core::World& world, const core::Directory& directory) {
    const core::Scheme scheme = world.dials.scheme;
    std::vector<Block> blocks;
    if (scheme == core::Scheme::ring || scheme == core::Scheme::modulo) {
        for (const core::Shard& shard : world.shards) {
            Block block{shard.server, 0, {}};
            const core::Area area = directory.areaOf(shard.server);
            for (const core::Span& span : area.spans())
                block.share += shareOf(span, scheme);
            if (block.share > 0) blocks.push_back(block);
        }
        return blocks;
    }
    const auto& pieces = directory.pieces();
    for (const core::Piece& piece : pieces) {
        const bool joins =
            scheme == core::Scheme::slots && !blocks.empty() && blocks.back().owner == piece.owner;
        const double even = 1.0 / static_cast<double>(pieces.size());
        const bool isRange = scheme == core::Scheme::range;
        const double share = isRange ? even : shareOf(directory.spanAt(piece.first), scheme);
        if (joins) {
            blocks.back().share += share;
        } else {
            blocks.push_back({piece.owner, share, piece.first.key});
        }
    }
    return blocks;
}

// What is too narrow to be seen is made wider, at the expense of the others.
void widen(std::vector<Block>& blocks, double least) {
    double lacking = 0;
    double rest = 0;
    for (Block& block : blocks) {
        if (block.share < least) {
            lacking += least - block.share;
            block.share = least;
        } else {
            rest += block.share - least;
        }
    }
    if (rest <= lacking) return;
    for (Block& block : blocks)
        if (block.share > least) block.share -= (block.share - least) * lacking / rest;
}

// Draws a directory as a bar of the shards that own its pieces.
void addDirectory(Mark& mark, const Scene& scene, const core::Directory& directory,
                  const Rect& rect) {
    std::vector<Block> blocks = blocksOf(scene.after, directory);
    widen(blocks, 4 / rect.width);
    double x = rect.x;
    for (std::size_t i = 0; i < blocks.size(); ++i) {
        const Block& block = blocks[i];
        const double width = block.share * rect.width;
        const Ink ink = inkOf(scene.after, block.owner);
        const std::string key = "piece-" + std::to_string(i);
        const Rect piece{x, rect.y, width, rect.height};
        mark.add(key, Box{grown(piece, -0.5), 2}, outlined(ink.soft(), ink, 1));
        std::string text = scene.name(block.owner);
        if (!block.text.empty()) text = block.text + ": " + text;
        const double room = width - 6;
        const bool fits = textWidth(text, size::small, Weight::semibold) <= room;
        if (!fits) text = scene.name(block.owner);
        if (textWidth(text, size::small, Weight::semibold) <= room)
            mark.label(key + "-name", text, piece.center(), size::small, Weight::semibold, ink);
        x += width;
    }
}

constexpr double headPad = 10;

struct Head {
    std::string name;
    std::string who;  // "Client"
    Said said;
    const core::Directory& directory;
    std::string_view directoryFact;
    bool up = true;
    bool isLit = false;
    bool asks = false;  // this client is the one that asks
};

void addHead(Figure& figure, const Scene& scene, const Rect& box, const Head& head) {
    const std::string title = head.who + ' ' + head.name;
    Mark& mark = addMark(figure, {"server", head.name}, Role::node, Layer::nodes, box.corner(),
                         title + ": " + head.said.text + ".");
    mark.lit = head.isLit;
    const auto stale = staleEntries(scene.after, head.directory);
    std::string fresh = stale ? "out of date: " + *stale : "directory is up to date";
    mark.tip = title + '\n' + head.said.text + revealing(head.directoryFact, '\n' + fresh);
    const Ink edge = head.up ? (head.asks ? Ink::accent : Ink::follower) : Ink::down;
    const Rect whole{0, 0, box.width, box.height};
    mark.add("box", Box{whole, 8},
             outlined(head.isLit ? Ink::lit : Ink::panel, edge, head.asks ? 2.2 : 1.6,
                      head.up ? Dash::solid : Dash::dashed));
    const double room = box.width - 2 * headPad;
    const double nameRoom = room - textWidth(head.who + ' ', size::heading, Weight::bold);
    const std::string name =
        scene.names.shortened(head.name, nameRoom, size::heading, Weight::bold);
    mark.write("name", head.who + ' ' + name, {headPad, 20}, size::heading, Weight::bold,
               head.up ? Ink::text : Ink::down);
    const double saidSize = sizeToFit(head.said.text, room);
    mark.write("said", elided(head.said.text, room, saidSize, Weight::medium), {headPad, 38},
               saidSize, Weight::medium, head.said.ink);
    addDirectory(mark, scene, head.directory, {headPad, 46, room, 17});
    if (textWidth(fresh, size::small, Weight::medium) > room)
        fresh = stale ? "out of date" : "up to date";
    Part& line = mark.write("fresh", fresh, {headPad, 78}, size::small, Weight::medium,
                            stale ? Ink::no : Ink::muted);
    line.reveals = head.directoryFact;
}

}  // namespace

void addHeads(Figure& figure, const Scene& scene) {
    const core::World& after = scene.after;
    for (std::size_t i = 0; i < after.clients.size(); ++i) {
        const core::Client& client = after.clients[i];
        const std::string& name = scene.name(client.server);
        const bool changed = !(client == scene.before.clients[i]);
        const bool several = after.clients.size() > 1;
        addHead(figure, scene, scene.clients[i],
                {name, "Client", clientWords(after, client), client.cache, "cached.CLIENT.KEY",
                 after.up(client.server), changed, several && client.server == after.asker});
    }
    const core::Router& router = after.router;
    const std::string& name = scene.name(router.server);
    addHead(figure, scene, scene.router,
            {name, "Router", routerWords(after), router.directory, "directory.KEY",
             after.up(router.server), !(router == scene.before.router), false});
}

}  // namespace lockstep::figures::shard
