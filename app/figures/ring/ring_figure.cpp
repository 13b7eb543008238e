// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/ring/ring_figure.h"

#include <algorithm>

#include "figures/board.h"
#include "figures/brief_board.h"
#include "figures/hush.h"
#include "figures/legend.h"
#include "figures/ring/charts.h"
#include "figures/ring/scene.h"

namespace lockstep::figures::ring {
namespace {

constexpr BoardSizes sizes{{440, 380}, {760, 600}, 8};
// What stands outside the band: names, the look-up's walk, arcs that moved.
constexpr double aroundBand = 44;

// The shares to the right of the ring where there is width for both, else below.
void divide(Scene& scene, const Rect& area) {
    if (area.width > 1.15 * area.height) {
        const double width = std::clamp(area.width * 0.32, 190.0, 320.0);
        scene.circle = {area.x, area.y, area.width - width - 20, area.height};
        scene.shares = {area.right() - width, area.y + 8, width, area.height - 16};
    } else {
        const double height = std::min(area.height * 0.45, 240.0);
        scene.circle = {area.x, area.y, area.width, area.height - height - 8};
        scene.shares = {area.x + 8, area.bottom() - height, area.width - 16, height};
    }
    scene.center = scene.circle.center();
    scene.radius = std::min(scene.circle.width, scene.circle.height) / 2 - aroundBand;
}

// Long names need the room beside the ring, and so do boxes: then the shares stand below.
void divideBriefly(Scene& scene, const Rect& area) {
    if (scene.sharesAbreast) {
        scene.circle = {area.x, area.y, area.width, area.height - 34};
        scene.shares = {area.x + 4, area.bottom() - 30, area.width - 8, 30};
    } else {
        const double height = std::min(area.height, 30 + 38 * static_cast<double>(scene.size()));
        scene.circle = {area.x, area.y, area.width - 84, area.height};
        scene.shares = {area.right() - 74, area.center().y - height / 2, 72, height};
    }
    scene.center = scene.circle.center();
    scene.radius = std::min(scene.circle.width, scene.circle.height) / 2 - (aroundBand - 7);
}

bool hasLongNames(const Scene& scene) {
    return std::any_of(
        scene.after.members.begin(), scene.after.members.end(), [&](const auto& member) {
            return textWidth(scene.name(member.name), size::small, Weight::bold) > 16;
        });
}

Names namesOf(const protocol::World& world) {
    std::vector<std::string> names;
    for (const auto& member : world.members)
        names.emplace_back(world.setup->symbols.text(member.name));
    return Names(std::move(names));
}

}  // namespace

Figure ringFigure(const Moment& moment, const FigureOptions& options) {
    const auto& after = moment.after->as<protocol::World>();
    const auto& before = moment.before ? moment.before->as<protocol::World>() : after;
    const bool looksUp = before.lookups != after.lookups ||
                         (before.trace != after.trace && after.trace.key != Symbol::none);
    Scene scene{before, after, before.changes != after.changes, looksUp};
    const bool isAbreast = options.brief && (hasBoxes(scene) || hasLongNames(scene));
    scene.brief = options.brief && scene.size() <= (isAbreast ? 6U : 9U);
    scene.sharesAbreast = scene.brief && isAbreast;
    Size least = leastBrief;
    if (isAbreast) least.width = std::max(least.width, 96 * static_cast<double>(scene.size()));
    const auto draw = [&](Figure& figure, const Rect& area) {
        scene.names = namesOf(after);
        for (std::size_t i = 0; i < after.members.size(); ++i) {
            const auto server = static_cast<protocol::ServerIndex>(i);
            if (scene.name(server) == options.picked) scene.picked = server;
        }
        scene.brief ? divideBriefly(scene, widened(area)) : divide(scene, area);
        if (hasBoxes(scene)) {
            scene.radius = 0;
            addBoxes(figure, scene);
            if (looksUp && !scene.brief) addWay(figure, scene);
        } else {
            addCircle(figure, scene);
            addMiddle(figure, scene);
            addKeys(figure, scene);
            addLookup(figure, scene);
        }
        addShares(figure, scene);
    };
    return board(
        moment, options,
        {"Each key belongs to one server. Add one, and see which keys move.", describe(after)},
        draw, scene.brief ? briefBoard(options, least) : sizes);
}

namespace {

// How many points there are, how far apart the shares are, and what a change moved beside theory:
// bars and points themselves can still be compared and counted.
void hush(Figure& figure) {
    dropParts(figure, "scheme", {"rule"});
    dropParts(figure, "shares", {"value"});
    dropParts(figure, "moved", {"value"});
    hideOwners(figure);
    dropSentences(figure, {" point", "moved", "of the keys", "fullest / mean", " belongs to "});
}

// A ring in the inks of its owners, with keys on it.
void emblem(Mark& mark) {
    constexpr double radius = 29;
    const double starts[] = {0, 140, 215, 360};
    for (unsigned i = 0; i < 3; ++i)
        mark.add("arc" + std::to_string(i),
                 Arc{{}, radius, starts[i] + 4, starts[i + 1] - starts[i] - 8},
                 stroked(Ink::series(i), 9));
    for (const double key : {30, 78, 112, 180, 250, 310})
        mark.add("key" + text::decimal(key), Circle{onCircle({}, radius, key), 4.5},
                 outlined(Ink::ground, Ink::text, 2));
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    TopicFigures figures{"ring", ringFigure, legend, charts(), {}, hush, emblem};
    figures.pace = 0.02;
    figures.opening =
        "topic ring\n"
        "servers 3\n"
        "scheme mod\n"
        "hash number\n"
        "vnodes 1\n"
        "keys 12\n";
    catalog.add(std::move(figures));
}

namespace {

// A bow of the ring, its centre far below the icon.
constexpr Point center{0, 70};

void addBow(Mark& mark, const char* key, double from, double to, Ink ink) {
    mark.add(key, bandPiece(center, 61, 79, from, to), filled(ink));
}

void addArcsIcon(Mark& mark) {
    addBow(mark, "a", -28, -4, Ink::series(0));
    addBow(mark, "b", -4, 14, Ink::series(1));
    addBow(mark, "c", 14, 28, Ink::series(2));
}

void addPointsIcon(Mark& mark) {
    addArcsIcon(mark);
    for (const double degrees : {-4.0, 14.0, 28.0})
        mark.add("tick" + std::to_string(static_cast<int>(degrees)),
                 segment(onCircle(center, 58, degrees), onCircle(center, 82, degrees)),
                 stroked(Ink::text, 1.6));
}

void addSomeKeys(Mark& mark) {
    const unsigned owners[] = {0, 0, 1, 2};
    for (int i = 0; i < 4; ++i)
        mark.add("key" + std::to_string(i), Circle{{-27.0 + 18 * i, 0}, 4},
                 outlined(Ink::series(owners[i]), Ink::ground, 0.8));
}

void addMovedKey(Mark& mark) {
    mark.add("halo", Circle{{}, 7.5}, outlined(Ink::lit, Ink::text, 1.2));
    mark.add("dot", Circle{{}, 4}, outlined(Ink::series(1), Ink::ground, 1.5));
}

void addDensityIcon(Mark& mark) {
    const double heights[] = {14, 20, 11, 17, 24, 13};
    for (int i = 0; i < 6; ++i) {
        const double x = -30.0 + 10 * i;
        mark.add("bar" + std::to_string(i), Box{{x, -12, 8, heights[i]}, 0}, filled(Ink::line));
    }
    mark.add("moved", Box{{10, -12, 8, 10}, 0}, filled(Ink::text));
}

void addMovedArc(Mark& mark) {
    addArcsIcon(mark);
    mark.add("moved", bandPiece(center, 81, 88, -4, 14), outlined(Ink::lit, Ink::text, 1.2));
}

void addBoxIcon(Mark& mark) {
    mark.add("box", Box{{-36, -15, 72, 30}, 6}, outlined(Ink::panel, Ink::series(1), 2));
    for (int i = 0; i < 3; ++i)
        mark.add("key" + std::to_string(i), Box{{-29.0 + 20 * i, -6, 17, 12}, 3},
                 outlined(Ink::series(1).soft(), Ink::series(1), 1.2));
}

void addWalkIcon(Mark& mark) {
    const Point from{-24, 0};
    const Point to{24, 0};
    mark.add("key", Circle{from, 6}, outlined(Ink::request, Ink::ground, 2));
    mark.add("way", segment({-16, 0}, {12, 0}), stroked(Ink::request, 2.5));
    mark.add("tip", arrowHead({14, 0}, {1, 0}, 9, 10), filled(Ink::request));
    addBadge(mark, "stop", to, 1, Ink::series(2));
}

void addHoldersIcon(Mark& mark) {
    addBadge(mark, "owner", {-26, 0}, 1, Ink::series(2));
    mark.add("passed", crossGlyph({0, 0}, 4), stroked(Ink::text, 1.6));
    addBadge(mark, "copy", {26, 0}, 2, Ink::series(0));
}

void addGainIcon(Mark& mark) {
    mark.add("ground", Box{{-36, -5, 72, 10}, 3}, filled(Ink::panel));
    mark.add("bar", Box{{-36, -5, 34, 10}, 3}, filled(Ink::series(0)));
    mark.add("came", Box{{-14, -5, 12, 10}, 2}, outlined(Ink::series(1), Ink::text, 1.4));
    mark.add("lost", Box{{-2, -5, 14, 10}, 2}, stroked(Ink::text, 1, Dash::dashed));
}

void addShareIcon(Mark& mark) {
    mark.add("ground", Box{{-36, -5, 72, 10}, 3}, filled(Ink::panel));
    mark.add("bar", Box{{-36, -5, 48, 10}, 3}, filled(Ink::series(0)));
    mark.add("fair", segment({2, -8}, {2, 8}), stroked(Ink::text, 1.5));
}

}  // namespace

Figure legend(Size room) {
    return legendOf("consistent hashing",
                    {{"",
                      {
                          {"Arcs", "belong to the server whose point ends them", addArcsIcon},
                          {"Points", "a server's places on the ring", addPointsIcon},
                          {"Keys", "at their hashes, in their owners' colours", addSomeKeys},
                          {"Many keys", "how many are where, and how many moved", addDensityIcon},
                          {"Moved key", "got a new owner in this step", addMovedKey},
                          {"Moved arc", "got a new owner in this step", addMovedArc},
                          {"Box", "a server with its keys, where there is no ring", addBoxIcon},
                          {"Look-up", "from the key clockwise to the next point", addWalkIcon},
                          {"Holders", "1 is the owner, 2 a copy; skipped points", addHoldersIcon},
                          {"Share", "a server's keys, and what would be fair", addShareIcon},
                          {"Came, lost", "keys that came, from where, and that left", addGainIcon},
                      }}},
                    room, {.mostColumns = 2});
}

}  // namespace lockstep::figures::ring
