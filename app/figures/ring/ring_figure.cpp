// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/ring/ring_figure.h"

#include <algorithm>

#include "figures/kit/count.h"
#include "figures/kit/legend.h"
#include "figures/ring/editor.h"
#include "figures/ring/frames.h"
#include "figures/ring/gestures.h"
#include "figures/ring/scene.h"

namespace lockstep::figures::ring {
namespace {

// From the ring's middle line to the panel's edge: for names, the lookup's walk and moved arcs.
constexpr double ringMargin = 38;
constexpr double pointLabelMargin = 14;
constexpr double minRadius = 99;       // leaves room for a dozen key names
constexpr double minNameRoom = 110;    // on each side of the ring, if the names need it
constexpr double minBoxesWidth = 378;  // four boxes

Diagram diagram(const Moment& moment, const ViewState& view) {
    if (view.isFrame) return frameDiagram(moment, view);
    const Scene scene = sceneOf(moment, view);
    return {"Each key belongs to one server. Add a server and see which keys move.",
            describe(scene.after),
            {ringPanel(scene, moment, view.controls), sharesPanel(scene), detailsPanel(scene)}};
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
    addMeter(mark, {0.47, Ink::series(0)}, {-36, -5, 72, 10});
    mark.add("came", Box{{-14, -5, 12, 10}, 2}, outlined(Ink::series(1), Ink::text, 1.4));
    mark.add("lost", Box{{-2, -5, 14, 10}, 2}, stroked(Ink::text, 1, Dash::dashed));
}

void addShareIcon(Mark& mark) { addMeter(mark, {0.67, Ink::series(0), 0.53}, {-36, -5, 72, 10}); }

Figure legend(Size room) {
    return legendOf(
        "consistent hashing",
        {{"",
          {
              {"Arcs", "owned by the server at their clockwise end", addArcsIcon},
              {"Points", "a server's positions (virtual nodes)", addPointsIcon},
              {"Keys", "placed by hash, colored by owner", addSomeKeys},
              {"Histogram", "keys by hash, with moved keys emphasized", addDensityIcon},
              {"Moved key", "changed owner in this step", addMovedKey},
              {"Moved arc", "changed owner in this step", addMovedArc},
              {"Box", "a server's keys, in schemes without a ring", addBoxIcon},
              {"Lookup", "moves clockwise from the key to a point", addWalkIcon},
              {"Replicas", "1 is the owner; a cross is a skipped point", addHoldersIcon},
              {"Share", "a server's keys; the tick is its fair share", addShareIcon},
              {"Gained, lost", "gains colored by source; losses dashed", addGainIcon},
          }}},
        room, {.mostColumns = 2});
}

}  // namespace

Panel ringPanel(const Scene& scene, const Moment& moment, Controls* controls) {
    const RingEdits edits(*moment.after, scene.isSetUp);
    const bool isCustom = scene.isSetUp || isLaidOutByHand(scene.placement());
    const double positionWidth = isCustom ? 40 : 24;
    // Names beside the ring get their full width, up to a limit that grows with the panel.
    const auto sideMargin =
        [widest = labelsPoints(scene) ? std::max(positionWidth, widestName(scene, size::label)) + 6
                                      : widestName(scene, size::small)](double limit) {
            return std::max(ringMargin, outsideGap + std::min(widest, limit) + 1);
        };
    // Short labels take their room from the ring, so that the bars still fit beside it on a phone.
    const double minSide =
        sideMargin(minNameRoom) - (labelsPoints(scene) && !isCustom ? pointLabelMargin : 0);
    const double minWidth = hasBoxes(scene) ? minBoxesWidth : 2 * (minRadius + minSide);
    const auto draw = [=](Figure& figure, const Rect& area) {
        Scene placed = scene;
        placed.circle = area;
        if (hasBoxes(scene)) {
            addBoxes(figure, placed);
            if (controls) addGestures(figure, placed, edits, *controls);
            return;
        }
        placed.center = area.center();
        const double side = sideMargin(std::max(minNameRoom, area.width / 4));
        placed.radius =
            std::min(area.width / 2 - side,
                     area.height / 2 - ringMargin - (labelsPoints(scene) ? pointLabelMargin : 0));
        addCircle(figure, placed);
        addMiddle(figure, placed);
        addKeys(figure, placed);
        addLookup(figure, placed);
        addPointLabels(figure, placed);
        addZero(figure, placed);
        if (controls) addGestures(figure, placed, edits, *controls);
    };
    // A few boxes need less room than the ring, so they are drawn larger.
    const bool isSmall =
        hasBoxes(scene) && scene.size() <= 4 && scene.placement().keys->size() <= mostNames;
    const Size preferred = isSmall ? Size{460, 290} : Size{440, 400};
    return {"ring", {{Dock::center, {minWidth, 2 * (minRadius + ringMargin)}, preferred}}, draw};
}

Scene sceneOf(const Moment& moment, const ViewState& view) {
    const auto& after = moment.after->as<protocol::World>();
    const auto& before = moment.before ? moment.before->as<protocol::World>() : after;
    const bool looksUp = before.lookups != after.lookups ||
                         (before.trace != after.trace && after.trace.key != Symbol::none);
    Scene scene{before, after, before.changes != after.changes, looksUp};
    std::vector<std::string> names;
    for (const auto& member : after.members) {
        if (scene.name(member.name) == view.selectedServer)
            scene.picked = static_cast<protocol::ServerIndex>(names.size());
        names.push_back(scene.label(member.name));
    }
    scene.names = Names(std::move(names));
    return scene;
}

void addTo(FigureCatalog& catalog) {
    catalog.add({.topic = "ring",
                 .diagram = diagram,
                 .legend = legend,
                 .charts = charts(),
                 .emblem = emblem,
                 .pace = 0.02,
                 .stateFacts = {"keys.SERVER"},
                 .editor = ringEditor(),
                 .drawsBlanks = true,
                 .measureFrame = measureFrame});
}

}  // namespace lockstep::figures::ring
