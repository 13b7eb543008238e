// SPDX-License-Identifier: GPL-3.0-or-later
// Few keys without a ring: a box for each server, with its keys in it. So one sees where each key
// is and, when the servers change, which of them move, and from where.
#include <algorithm>
#include <cmath>
#include <map>

#include "figures/ring/scene.h"
#include "ring/lookup.h"

namespace lockstep::figures::ring {
namespace {

using protocol::Scheme;
using protocol::ServerIndex;

constexpr std::size_t mostKeysInBoxes = 60;
constexpr std::size_t mostBoxes = 12;
constexpr Size leastBox{88, 130};
constexpr Size mostBox{230, 330};
constexpr double boxHead = 48;
constexpr double titleHeight = 56;
constexpr double titleWidth = 210;
constexpr double boxSide = 9;
constexpr double tileHeight = 26;
constexpr double tileGap = 6;

// "7 mod 3 = 1" of the key that is looked up; without its end until that is found.
std::string reckoning(const Scene& scene, bool isFound) {
    const auto& plan = scene.placement().plan;
    if (plan.scheme != Scheme::mod) return "";
    const protocol::Keys& keys = *scene.placement().keys;
    const std::string key(scene.name(scene.after.lookedUp));
    const std::uint64_t hash = keys.hashOf(key);
    // A key that is not a number has a hash that is too long to read.
    const bool isNumber = keys.pins.contains(key) ||
                          (plan.points.hash == protocol::HashKind::number && hash < 1'000'000'000);
    return (isNumber ? std::to_string(hash) : "hash") + " mod " + std::to_string(scene.size()) +
           " = " + (isFound ? std::to_string(hash % scene.size()) : "?");
}

// What names a server here.
std::string numberWords(Scheme scheme, ServerIndex server) {
    if (scheme == Scheme::mod) return "remainder " + std::to_string(server);
    if (scheme == Scheme::jump) return "bucket " + std::to_string(server);
    return "";
}

class Boxes {
public:
    Boxes(Figure& figure, const Scene& scene) : figure_(figure), scene_(scene) {
        if (scene.isChange)
            for (const auto& moved : scene.after.change->moved)
                movedFrom_.emplace(moved.key, moved.from);
        if (scene.isLookup)
            for (const auto& stop : protocol::stopsSoFar(scene.after))
                if (stop.kind == protocol::StopKind::owner) owner_ = stop.server;
        place();
    }

    void add() {
        addHead();
        for (std::size_t i = 0; i < scene_.size(); ++i)
            addBox(static_cast<ServerIndex>(i));
        for (std::size_t i = 0; i < scene_.size(); ++i)
            addKeysOf(static_cast<ServerIndex>(i));
        if (scene_.isLookup) addLookup();
    }

private:
    // Long names get wider boxes, in more rows.
    double minBoxWidth() const {
        return std::clamp(widestName(scene_, size::small) + 2 * boxSide, leastBox.width,
                          mostBox.width);
    }

    // In as few rows as there is width for, evenly filled.
    void place() {
        const Rect& area = scene_.circle;
        const auto count = static_cast<double>(scene_.size());
        const double fitting = std::floor((area.width + gap_) / (minBoxWidth() + gap_));
        const double rows = std::ceil(count / std::clamp(fitting, 1.0, count));
        across_ = static_cast<std::size_t>(std::ceil(count / rows));
        const auto columns = static_cast<double>(across_);
        const double width = (area.width - gap_ * (columns - 1)) / columns;
        const double height = (area.height - titleHeight - gap_ * (rows - 1)) / rows;
        box_ = {std::min(width, mostBox.width), std::min(height, mostBox.height)};
        findTile();
        box_.height = std::min(box_.height, neededHeight());
        const double used = box_.width * columns + gap_ * (columns - 1);
        const double high = box_.height * rows + gap_ * (rows - 1);
        corner_ = {area.x + (area.width - used) / 2,
                   area.y + titleHeight + (area.height - titleHeight - high) * 0.35};
    }

    void findTile() {
        const protocol::Keys& keys = *scene_.placement().keys;
        for (protocol::KeyIndex key = 0; key < keys.size(); ++key)
            tile_ = std::max(tile_, textWidth(keyCaption(scene_, keys.names.name(key)), size::label,
                                              Weight::semibold));
        tile_ = std::min(std::max(tile_ + 16, 24.0), box_.width - 2 * boxSide);
    }

    // For the fullest box, or for twice an even share, so that it seldom changes.
    double neededHeight() const {
        const auto& owners = scene_.placement().owners;
        std::size_t most = 2 * owners.size() / scene_.size();
        for (std::size_t i = 0; i < scene_.size(); ++i) {
            const auto count =
                std::count(owners.begin(), owners.end(), static_cast<ServerIndex>(i));
            most = std::max(most, static_cast<std::size_t>(count));
        }
        const std::size_t rows = (most + tilesAcross() - 1) / tilesAcross();
        return std::max(leastBox.height,
                        boxHead + 8 + (tileHeight + tileGap) * static_cast<double>(rows));
    }

    Rect boxOf(ServerIndex server) const {
        const auto column = static_cast<double>(server % across_);
        const auto row = static_cast<double>(server / across_);
        return {corner_.x + (box_.width + gap_) * column, corner_.y + (box_.height + gap_) * row,
                box_.width, box_.height};
    }

    std::size_t tilesAcross() const {
        const double room = box_.width - 2 * boxSide + tileGap;
        return static_cast<std::size_t>(std::max(1.0, room / (tile_ + tileGap)));
    }
    void addHead() {
        const auto& plan = scene_.placement().plan;
        const bool isMod = plan.scheme == Scheme::mod;
        const bool isNumber = isMod && plan.points.hash == protocol::HashKind::number &&
                              scene_.placement().keys->pins.empty();
        std::string title = schemeTitle(scene_.after);
        if (isMod)
            title = (isNumber ? "key number mod " : "hash mod ") + std::to_string(scene_.size());
        Mark& mark = addMark(figure_, "scheme", Role::note, Layer::labels, scene_.circle.corner(),
                             describe(scene_.after));
        // In a narrow panel, a lookup takes the title's place.
        if (!scene_.isLookup || titleWidth + lookupWidth() <= scene_.circle.width)
            mark.write("title", title, {2, 22}, size::title, Weight::bold, Ink::text);
        mark.write("rule", isMod ? "The remainder selects the server." : schemeRule(scene_.after),
                   {2, 42}, size::label, Weight::regular, Ink::muted)
            .reveals = "dial.scheme";
        if (!scene_.isChange || scene_.after.change->kind == protocol::ChangeKind::otherKeys)
            return;
        mark.write("moved", revealing("moved", counted(movedFrom_.size(), "key") + " moved"),
                   {scene_.circle.width - 2, 22}, size::heading, Weight::bold, Ink::accent,
                   Anchor::end);
    }

    void addBox(ServerIndex server) {
        const Rect rect = boxOf(server);
        const std::string name = scene_.name(server);
        const Ink ink = scene_.ink(server);
        const bool isOwner = server == owner_;
        Mark& mark = addMark(figure_, {"box", name}, Role::note, Layer::nodes, rect.corner(),
                             describeServer(scene_.after, server));
        mark.of = {"server", name};
        mark.lit = isOwner;
        mark.add("body", Box{{0, 0, rect.width, rect.height}, 9},
                 outlined(isOwner ? Ink::lit : Ink::panel, ink, isOwner ? 3.5 : 2));
        const double room = rect.width - 2 * boxSide;
        const std::string label = scene_.label(server);
        const double nameSize =
            std::clamp((room - 1) / textWidth(label, 1, Weight::bold), size::small, size::heading);
        mark.write("name", scene_.names.shortened(label, room, nameSize, Weight::bold),
                   {boxSide, 20}, nameSize, Weight::bold, ink);
        mark.write("number", numberWords(scene_.after.dials.scheme, server), {boxSide, 37},
                   size::label, Weight::medium, Ink::text);
        // The server's own item, for when the shares panel is not there to provide it.
        addMark(figure_, {"server", name}, Role::node, Layer::links, rect.corner(), label + '.')
            .add("body", Box{{0, 0, rect.width, rect.height}, 9}, filled(Ink::panel));
    }

    void addKeysOf(ServerIndex server) {
        const auto& owners = scene_.placement().owners;
        const Rect box = boxOf(server);
        const Rect inside{box.x + boxSide, box.y + boxHead, box.width - 2 * boxSide,
                          std::max(tileHeight, box.height - boxHead - 6)};
        const Size cell{tile_ + tileGap, tileHeight + tileGap};
        const auto total =
            static_cast<std::size_t>(std::count(owners.begin(), owners.end(), server));
        const CountGrid grid({grown(inside, tileGap / 2), total, cell, cell, CountAlign::topLeft});
        std::size_t drawn = 0;
        for (protocol::KeyIndex key = 0; drawn < grid.shown(); ++key)
            if (owners[key] == server) addTile(key, server, grid.center(drawn++));
        grid.addRest(figure_, {"more", scene_.name(server)});
    }

    void addTile(protocol::KeyIndex key, ServerIndex owner, Point center) {
        const std::string name = scene_.placement().keys->names.name(key);
        const auto moved = movedFrom_.find(key);
        const bool hasMoved = moved != movedFrom_.end();
        Mark& mark =
            addMark(figure_, {"key", name}, Role::entry, hasMoved ? Layer::packets : Layer::table,
                    center - Point{tile_ / 2, tileHeight / 2}, describeKey(scene_, name, owner));
        mark.of = {"server", scene_.name(owner)};
        mark.lit = hasMoved;
        const Ink ink = scene_.ink(owner);
        mark.add("tile", Box{{0, 0, tile_, tileHeight}, 5},
                 hasMoved ? outlined(Ink::lit, Ink::text, 1.8) : outlined(ink.soft(), ink, 1.2));
        // In the ink of the server that it came from.
        if (hasMoved && moved->second != Symbol::none) {
            mark.add("from", Box{{2, 2, 5, tileHeight - 4}, 2}, filled(scene_.ink(moved->second)));
            mark.description += " It moved from " + scene_.label(moved->second) + '.';
        }
        mark.label("name",
                   elided(keyCaption(scene_, name), tile_ - 14, size::label, Weight::semibold),
                   {tile_ / 2 + (hasMoved ? 2 : 0), tileHeight / 2}, size::label, Weight::semibold,
                   Ink::text);
    }

    double lookupWidth() const {
        return textWidth(scene_.label(scene_.after.lookedUp) + reckoning(scene_, true),
                         size::heading, Weight::bold) +
               34;
    }

    // The key and its reckoning above the boxes, and the way to its owner.
    void addLookup() {
        const std::string key = scene_.name(scene_.after.lookedUp);
        const bool isFound = owner_ != protocol::noServer;
        const std::string sum = reckoning(scene_, isFound);
        const double keyWidth = textWidth(scene_.label(key), size::heading, Weight::bold) + 20;
        const double width = lookupWidth();
        const Rect& area = scene_.circle;
        const double wanted = isFound ? boxOf(owner_).center().x - keyWidth / 2 : area.right();
        const double least = area.x + std::min(titleWidth, std::max(0.0, area.width - width));
        const Point at{std::clamp(wanted, least, std::max(least, area.right() - width)),
                       area.y + 4};
        Mark& mark =
            addMark(figure_, "lookup", Role::decoration, Layer::packets, at,
                    isFound ? describeKey(scene_, key, owner_) : "Looking up " + key + '.');
        mark.lit = true;
        mark.add("plate", Box{{0, 0, keyWidth, 28}, 6}, outlined(Ink::panel, Ink::request, 2));
        mark.label("key", scene_.label(key), {keyWidth / 2, 14}, size::heading, Weight::bold,
                   Ink::text);
        if (!sum.empty())
            mark.label("sum", sum, {keyWidth + 10, 14}, size::heading, Weight::semibold,
                       Ink::request, Anchor::start);
        if (!isFound) return;
        const Rect box = boxOf(owner_);
        const Point from{keyWidth / 2, 28};
        const Point to = Point{std::clamp(at.x + from.x, box.x + 14, box.right() - 14), box.y} - at;
        mark.add("way", segment(from, to - Point{0, 10}), stroked(Ink::request, 2.5));
        mark.add("tip", arrowHead(to - Point{0, 7}, to - from, 11, 11), filled(Ink::request));
    }

    Figure& figure_;
    const Scene& scene_;
    double gap_ = std::clamp(scene_.circle.width / 64, 6.0, 12.0);
    std::map<protocol::KeyIndex, Symbol> movedFrom_;
    ServerIndex owner_ = protocol::noServer;  // of the key that is looked up, once it is found
    std::size_t across_ = 1;
    Size box_;
    Point corner_;
    double tile_ = 0;  // the width of a key's tile
};

}  // namespace

bool hasBoxes(const Scene& scene) {
    const auto& placement = scene.placement();
    const bool isPlain = !protocol::usesRing(placement.plan.scheme) && placement.table.empty();
    return isPlain && scene.size() > 0 && scene.size() <= mostBoxes &&
           placement.keys->size() <= mostKeysInBoxes;
}

void addBoxes(Figure& figure, const Scene& scene) { Boxes(figure, scene).add(); }

}  // namespace lockstep::figures::ring
