// SPDX-License-Identifier: GPL-3.0-or-later
// The keys, inside the ring at their hashes: dots in their owners' inks, or their density.
#include <algorithm>
#include <array>
#include <set>

#include "drawing/bounds.h"
#include "drawing/layout.h"
#include "figures/ring/scene.h"
#include "ring/positions.h"

namespace lockstep::figures::ring {
namespace {

constexpr std::size_t bins = 180;
constexpr double tallestBin = 26;

std::set<protocol::KeyIndex> movedKeys(const Scene& scene) {
    std::set<protocol::KeyIndex> keys;
    if (!scene.isChange) return keys;
    for (const auto& moved : scene.after.change->moved)
        keys.insert(moved.key);
    return keys;
}

void addDots(Figure& figure, const Scene& scene) {
    const auto& keys = *scene.placement().keys;
    const auto moved = movedKeys(scene);
    const double radius = keys.size() > 100 ? 3 : scene.isSetUp && keys.size() <= mostNames ? 5 : 4;
    const double halo = moved.size() > 40 ? 1.8 : 3.5;
    std::vector<Rect> taken;
    for (protocol::KeyIndex key = 0; key < keys.size(); ++key) {
        const auto owner = scene.placement().owners[key];
        const std::string name = keys.names.name(key);
        const bool isMoved = moved.count(key) != 0;
        Mark& mark =
            addMark(figure, {"key", name}, Role::entry, isMoved ? Layer::packets : Layer::table);
        mark.lit = isMoved;
        const double degrees = scene.degreesOfKey(key);
        // Keys that would lie on each other stand in rows, one further in than the other.
        Rect spot;
        for (int row = 0; row < 4; ++row) {
            mark.place = scene.at(degrees, -keyRow - row * (2 * radius + 1));
            spot = around(mark.place, {2 * radius, 2 * radius});
            if (std::none_of(taken.begin(), taken.end(),
                             [&](const Rect& other) { return overlap(spot, other); }))
                break;
        }
        taken.push_back(spot);
        if (isMoved)
            mark.add("halo", Circle{{}, radius + halo}, outlined(Ink::lit, Ink::text, 1.2));
        const bool isPicked = owner != protocol::noServer && owner == scene.picked;
        mark.add("dot", Circle{{}, radius},
                 isPicked ? outlined(scene.ink(owner), Ink::text, 1.5)
                          : outlined(scene.shade(owner), Ink::ground, isMoved ? 1.5 : 0.8));
        if (hidesOwners(scene)) {
            mark.parts.back().reveals = "owner.KEY";
            mark.add("unowned", Circle{{}, radius}, outlined(Ink::muted, Ink::ground, 0.8))
                .standsInFor = "owner.KEY";
        }
        mark.description = describeKey(scene, name, owner);
    }
}

// The names of few keys, where they cover no dot and no other name; else they are left out, and
// each dot says its name when it is pointed at.
void addNames(Figure& figure, const Scene& scene) {
    std::vector<LabelWish> wishes;
    std::vector<std::string> names;
    KeepClear clear;
    clear.bounds = scene.circle;
    // The count of moved keys appears here, and the names should not jump when it does.
    clear.rects.push_back(around(scene.center + Point{0, -4}, {54, 40}));
    if (scene.isLookup) clear.rects.push_back(lookupPlate(scene));
    // In a small ring a name could reach the band.
    for (int degrees = 0; degrees < 360; degrees += 6)
        clear.discs.push_back({scene.at(degrees, 0), bandHalf + 2});
    const std::string lookedUp = scene.isLookup ? scene.name(scene.after.lookedUp) : "";
    for (const Mark& mark : figure.marks) {
        if (mark.id == "scheme") clear.rects.push_back(boundsOf(mark));
        if (mark.id.kind() != "key") continue;
        clear.discs.push_back({mark.place, 5});
        const std::string name(mark.id.name());
        if (name == lookedUp) continue;
        const double width = textWidth(keyCaption(scene, name), size::small, Weight::medium) + 2;
        const Point inwards = unit(scene.center - mark.place);
        LabelWish wish{{width, 13}, {mark.place}, {}, 0, 0};
        for (const double away : {15.0, 28.0, 42.0})
            for (const double turn : {0.0, 0.7, -0.7, 1.3, -1.3}) {
                const Point towards{inwards.x - turn * inwards.y, inwards.y + turn * inwards.x};
                const Point way = unit(towards);
                wish.spots.push_back({way.x * (away + width / 2 - 6), way.y * away});
            }
        wishes.push_back(std::move(wish));
        names.push_back(name);
    }
    const auto spots = placeLabels(wishes, clear);
    for (std::size_t i = 0; i < spots.size(); ++i) {
        if (!spots[i]) continue;
        Mark& mark = addMark(figure, {"key-name", names[i]}, Role::decoration, Layer::labels,
                             wishes[i].anchors.front() + spots[i]->first);
        mark.of = {"key", names[i]};
        mark.label("name", keyCaption(scene, names[i]), {0, 0}, size::small, Weight::medium,
                   Ink::text);
    }
}

// The places of keys stand in order: a search finds where each stretch ends.
std::array<std::uint32_t, bins> binsInOrder(const protocol::Keys& keys) {
    std::array<std::uint32_t, bins> counts{};
    auto from = keys.places.begin();
    for (std::size_t bin = 0; bin < bins; ++bin) {
        const auto until =
            std::partition_point(from, keys.places.end(), [&](protocol::Position place) {
                return degreesOf(place) < 360.0 * static_cast<double>(bin + 1) / bins;
            });
        counts[bin] = static_cast<std::uint32_t>(until - from);
        from = until;
    }
    counts.back() += static_cast<std::uint32_t>(keys.places.end() - from);
    return counts;
}

// Many keys: how many lie in each of 180 stretches, and how many of these moved.
void addDensity(Figure& figure, const Scene& scene) {
    const auto& keys = *scene.placement().keys;
    std::array<std::uint32_t, bins> all{};
    std::array<std::uint32_t, bins> moved{};
    std::array<std::uint32_t, bins> picked{};
    const auto binOf = [&](protocol::KeyIndex key) {
        const double degrees = scene.degreesOfKey(key);
        return std::min(bins - 1, static_cast<std::size_t>(degrees / 360 * bins));
    };
    if (scene.placement().table.empty()) {
        all = binsInOrder(keys);
    } else {
        for (protocol::KeyIndex key = 0; key < keys.size(); ++key)
            ++all[binOf(key)];
    }
    if (scene.isChange)
        for (const auto& one : scene.after.change->moved)
            ++moved[binOf(one.key)];
    if (scene.picked != protocol::noServer)
        for (protocol::KeyIndex key = 0; key < keys.size(); ++key)
            if (scene.placement().owners[key] == scene.picked) ++picked[binOf(key)];
    const double most = *std::max_element(all.begin(), all.end());
    Mark& mark = addMark(figure, "density", Role::decoration, scene.center,
                         "Histogram of the hashes of " + counted(keys.size(), "key") + '.');
    const double outer = scene.radius - bandHalf - 4;
    const auto bar = [&](const char* what, std::size_t bin, double count, Ink ink) {
        if (count <= 0) return;
        const double from = 360.0 * static_cast<double>(bin) / bins;
        const double depth = std::max(1.0, tallestBin * count / most);
        mark.add(what + std::to_string(bin),
                 bandPiece({}, outer - depth, outer, from + 0.25, from + 360.0 / bins - 0.25),
                 filled(ink));
    };
    for (std::size_t bin = 0; bin < bins; ++bin) {
        bar("all", bin, all[bin], Ink::line);
        bar("picked", bin, picked[bin], scene.ink(scene.picked));
        bar("moved", bin, moved[bin], Ink::text);
    }
}

}  // namespace

std::string keyCaption(const Scene& scene, const std::string& key) {
    const protocol::KeyPins& pins = scene.placement().keys->pins;
    const auto pin = pins.find(key);
    if (pin == pins.end()) return scene.label(key);
    if (!usesRing(scene.placement().plan.scheme))
        return scene.label(key) + " (" + std::to_string(scene.placement().keys->hashOf(key)) + ')';
    if (!labelsPoints(scene)) return scene.label(key);
    return scene.label(key) + " (" +
           protocol::positionText(pin->second, scene.placement().plan.points) + ')';
}

void addKeys(Figure& figure, const Scene& scene) {
    if (scene.placement().keys->size() <= mostDots) {
        addDots(figure, scene);
        if (scene.placement().keys->size() <= mostNames) addNames(figure, scene);
    } else {
        addDensity(figure, scene);
    }
}

}  // namespace lockstep::figures::ring
