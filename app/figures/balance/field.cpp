// SPDX-License-Identifier: GPL-3.0-or-later
// Many servers: a tile each, or of very many a cell, whose shade is how busy it is; and how the
// open requests spread over them. Less is drawn of each, and so a thousand are as quick as ten:
// requests on their way are a shade, and only what this step did flies.
#include <algorithm>
#include <cmath>

#include "drawing/bounds.h"
#include "figures/balance/scene.h"
#include "figures/balance/shade.h"
#include "figures/kit/count.h"

namespace lockstep::figures::balance {
namespace {

constexpr double mostTile = 84;
constexpr double rampCell = 12;

// Whole tens or fives in a row make a server easy to find.
std::size_t acrossFor(double width, double side) {
    const auto across = static_cast<std::size_t>(std::max(1.0, std::floor(width / side)));
    if (across >= 20) return across - across % 10;
    return across >= 10 ? across - across % 5 : across;
}

// The shades from idle to twice the mean, and what they stand for.
void addRamp(Mark& mark, const Scene& scene, double right) {
    const std::uint64_t full = Shade(scene.after).full();
    const std::string busy = std::to_string(full) + (full == 1 ? " OR MORE OPEN" : "+ OPEN");
    Part most = heading("ramp-most", busy, {});
    const double busyWidth = textWidth(std::get<Text>(most.shape));
    const double width = 14 + rampCell * (Shade::most + 1) + 6 + busyWidth;
    double x = right - width;
    if (!mark.parts.empty() && x < boundsOf(mark.parts.back()).right() + 16) return;
    mark.add(heading("ramp-least", "0", {x, 0}));
    x += 14;
    for (int level = 0; level <= Shade::most; ++level, x += rampCell)
        mark.add("ramp-" + std::to_string(level), Box{{x, -9, rampCell - 1, 10}, 1},
                 filled(Shade::paint(level)));
    std::get<Text>(most.shape).at = {x + 6, 0};
    mark.add(std::move(most));
}

void addHeading(Figure& figure, const Scene& scene) {
    Mark& mark = addMark(figure, "headings", Role::note, Layer::labels,
                         {scene.servers.x, scene.servers.y - 8});
    const bool cells = scene.hasCells();
    mark.description = cells
                           ? "Each cell is a server. Its shade shows how many requests it has open."
                           : "Each tile is a server. Its bar shows how many requests it has open.";
    const std::string count = std::to_string(scene.size()) + " SERVERS";
    const double width = scene.tileWide * static_cast<double>(scene.across);
    const std::string full = std::to_string(Shade(scene.after).full());
    const std::string longer = cells ? " · DARKER MEANS MORE OPEN REQUESTS"
                                     : " · OPEN REQUESTS (A FULL BAR IS " + full + ')';
    const std::string shorter = " · OPEN REQUESTS";
    for (const std::string& more : {longer, shorter, std::string()}) {
        Part title = heading("title", count + more, {});
        const bool fits = textWidth(std::get<Text>(title.shape)) <= width;
        if (!more.empty() && !fits) continue;
        mark.add(std::move(title));
        break;
    }
    if (cells) addRamp(mark, scene, width);
}

}  // namespace

// As large as all find room, and then a little wider or higher where that fills it.
void placeField(Scene& scene) {
    const auto count = static_cast<double>(scene.size());
    const Rect room = scene.servers;
    double side = std::min(mostTile, std::floor(std::sqrt(room.width * room.height / count)));
    const auto rows = [&] {
        return std::ceil(count / static_cast<double>(acrossFor(room.width, side)));
    };
    while (side > 4 && rows() * side > room.height)
        --side;
    constexpr double mostStretch = 1.3;
    const auto stretched = [&](double whole, double number) {
        return std::clamp(std::floor(whole / number), side, std::floor(side * mostStretch));
    };
    scene.across = acrossFor(room.width, side);
    scene.tile = stretched(room.height, rows());
    scene.tileWide = stretched(room.width, static_cast<double>(scene.across));
    const double used = rows() * scene.tile;
    scene.servers.y += std::floor(std::max(0.0, room.height - used) * 0.3);
    scene.servers.height = used;
}

namespace {

// Below the name.
constexpr double head = 18;

void addWords(Mark& mark, const Scene& scene, ServerId id, double width) {
    mark.write("name",
               scene.names.shortened(scene.label(id), width - 6, size::small, Weight::semibold),
               {width / 2, 13}, size::small, Weight::semibold, Ink::text, Anchor::middle);
}

double plateWidth(const std::string& text) {
    return textWidth(text, size::small, Weight::semibold) + 6;
}

// The server's condition and its open requests, on top of the bar.
void addState(Mark& mark, const Scene& scene, ServerId id, const Rect& gauge) {
    constexpr double plateHeight = 16;
    double y = gauge.bottom() - plateHeight / 2 - 2;
    const auto add = [&](const std::string& key, const Phrase& text, Ink ink) {
        const double width = plateWidth(text.text);
        if (text.empty() || width > gauge.width || y - plateHeight / 2 < gauge.y) return;
        const Point center{gauge.center().x, y};
        const std::string_view fact = text.spoilers.front().fact;
        mark.add(key + "-plate", Box{around(center, {width, plateHeight}), 3}, filled(Ink::panel))
            .reveals = fact;
        mark.label(key, text, center, size::small, Weight::semibold, ink);
        y -= plateHeight + 2;
    };
    if (const std::uint32_t open = scene.after.server(id).conns; open > 0) {
        std::string count = std::to_string(open);
        // Narrow tiles all omit the word, which would cover their bars.
        if (plateWidth(std::string(count.size() + 1, '0') + " open") <= gauge.width)
            count += " open";
        add("count", revealing("active.SERVER", count), Ink::text);
    }
    add("state", conditionOf(scene.after, id), Ink::candidate);
}

Mark tileMark(const Scene& scene, ServerId id, const Shade& shade) {
    const core::Server& server = scene.after.server(id);
    const Rect rect = scene.tileOf(id);
    Mark mark = markAt({"server", scene.name(id)}, Role::node, Layer::nodes, rect.corner(),
                       describe(scene.after, id));
    mark.lit = scene.isPicked(id);
    const bool works = scene.works(id);
    const bool well = works && scene.usable(scene.after, id);
    const Rect whole{0, 0, rect.width, rect.height};
    mark.add("ground", Box{whole, 3},
             well ? outlined(Ink::panel, Ink::line, 1) : outlined(Ink::no.soft(), Ink::no, 1));
    addWords(mark, scene, id, rect.width);
    const Rect gauge{3, head, rect.width - 6, rect.height - head - 3};
    const int level = shade.level(server.conns);
    const double high = gauge.height * level / Shade::most;
    mark.add("room", Box{gauge, 2}, filled(well ? Ink::follower.soft() : Ink::no.soft()));
    if (level > 0)
        mark.add("open", Box{{3, gauge.bottom() - high, gauge.width, high}, 2},
                 filled(well ? Ink::request : Ink::no));
    if (!well)
        mark.add("out", crossGlyph(gauge.center(), gauge.height * 0.3),
                 stroked(works ? Ink::no : Ink::down, 1.6));
    if (well) addState(mark, scene, id, gauge);
    if (mark.lit) mark.add("lit", Box{grown(whole, 1), 4}, stroked(Ink::accent, 2.5));
    return mark;
}

// A thousand of these are written in each step.
std::string shortly(const Scene& scene, ServerId id) {
    const core::Server& server = scene.after.server(id);
    std::string text = scene.label(id);
    const auto add = [&](const char* before, std::uint64_t number, const char* after) {
        text += before;
        text += std::to_string(number);
        text += after;
    };
    if (!scene.works(id))
        text += server.hangs ? ", hung" : ", crashed";
    else if (!scene.usable(scene.after, id))
        text += ", out of rotation";
    add(": ", server.conns, " open");
    if (server.waiting > 0) add(", ", server.waiting, " of them waiting");
    add("; ", server.picks, " received.");
    return text;
}

Mark cellMark(const Scene& scene, ServerId id, const Shade& shade) {
    const core::Server& server = scene.after.server(id);
    const Rect rect = scene.tileOf(id);
    // Below the requests, so that they stay visible on their way across the grid.
    Mark mark = markAt({"server", scene.name(id)}, Role::node, Layer::backdrop, rect.corner(),
                       shortly(scene, id));
    mark.lit = scene.isPicked(id);
    const Rect whole{0, 0, rect.width, rect.height};
    const bool well = scene.works(id) && scene.usable(scene.after, id);
    mark.parts.reserve(2);
    mark.add("cell", Box{whole, 0},
             filled(well ? Shade::paint(shade.level(server.conns)) : Paint(Ink::no.soft())));
    if (!well)
        mark.add("out", crossGlyph(whole.center(), rect.height * 0.36),
                 stroked(scene.works(id) ? Ink::no : Ink::down, 1.4));
    return mark;
}

// At the end of a row the name of its last server, as often as there is room for a line.
void addRowNames(Figure& figure, const Scene& scene) {
    Mark& mark = addMark(figure, "rows", Role::decoration, Layer::labels, scene.servers.corner());
    const auto every = static_cast<std::size_t>(std::max(1.0, std::ceil(13 / scene.tile)));
    const std::size_t rows = (scene.size() + scene.across - 1) / scene.across;
    for (std::size_t row = 0; row < rows; ++row) {
        const bool isLast = row + 1 == rows;
        if (!isLast && (row % every != 0 || rows - row <= every)) continue;
        const std::size_t end = std::min(scene.size(), (row + 1) * scene.across);
        addMuted(
            mark, "row-" + std::to_string(row),
            scene.names.shortened(scene.label(serverAt(end - 1)), rowNameWidth - 6, size::small),
            {scene.tileWide * static_cast<double>(scene.across) + 4,
             scene.tile * (static_cast<double>(row) + 0.5) - 1},
            Anchor::start);
    }
}

// The link lies on top of the grid. Among tiles, it follows the gap between two rows.
void addPickLink(Figure& figure, const Scene& scene, ServerId id) {
    const Flight route = scene.routeTo(id);
    const Style style = stroked(Ink::request, 1.6);
    Mark& link = addEdge(figure, {"link", "the pick"}, route, style);
    link.layer = Layer::packets;
    if (scene.hasCells()) return;
    const Rect tile = scene.tileOf(id);
    const double y = tile.bottom() + 1;
    link.add("gap",
             Path{}
                 .moveTo(route.to - link.place)
                 .lineTo(Point{scene.servers.x - 4, y} - link.place)
                 .lineTo(Point{tile.center().x, y} - link.place),
             style);
}

// Around the cell that was picked, with its name: above all others, so that those need not change.
void addPicked(Figure& figure, const Scene& scene) {
    if (scene.picks.empty()) return;
    const ServerId id = scene.picks.back().server;
    const Rect rect = scene.tileOf(id);
    Mark& ring = addMark(figure, "picked", Role::decoration, Layer::labels, rect.corner());
    ring.of = {"server", scene.name(id)};
    ring.lit = true;
    ring.add("ring", Box{grown({0, 0, rect.width, rect.height}, 2), 2}, stroked(Ink::accent, 2.5));
    const std::string text =
        scene.label(id) + ": " + std::to_string(scene.after.server(id).conns) + " open";
    const double width = textWidth(text, size::label, Weight::semibold) + 14;
    const double right = scene.servers.x + scene.tileWide * static_cast<double>(scene.across);
    const bool above = rect.y - 28 > scene.servers.y;
    Mark& name = addMark(figure, "picked-name", Role::note, Layer::front,
                         {std::max(scene.servers.x, std::min(rect.x - width / 2, right - width)),
                          above ? rect.y - 28 : rect.bottom() + 6},
                         scene.label(id) + " was picked.");
    name.of = {"server", scene.name(id)};
    name.lit = true;
    name.add("plate", Box{{0, 0, width, 22}, 5}, outlined(Ink::panel, Ink::accent, 1.5));
    name.label("text", text, {width / 2, 11}, size::label, Weight::semibold, Ink::text);
}

}  // namespace

void addField(Figure& figure, const Scene& scene) {
    addHeading(figure, scene);
    if (!scene.picks.empty()) addPickLink(figure, scene, scene.picks.back().server);
    const Shade shade(scene.after);
    figure.marks.reserve(figure.marks.size() + scene.size() + 64);
    for (std::size_t i = 0; i < scene.size(); ++i)
        figure.marks.push_back((scene.hasCells() ? cellMark : tileMark)(scene, serverAt(i), shade));
    if (!scene.hasCells()) return;
    addRowNames(figure, scene);
    addPicked(figure, scene);
}

void addSpread(Figure& figure, const Scene& scene, const Rect& area) {
    const Shade shade(scene.after);
    std::vector<HistogramBar> bars;
    for (int level = 0; level <= Shade::most; ++level)
        bars.push_back({{"spread", level}, 0, "", Shade::paint(level)});
    std::size_t out = 0;
    for (std::size_t i = 0; i < scene.size(); ++i) {
        const ServerId id = serverAt(i);
        const auto level = static_cast<std::size_t>(shade.level(scene.after.server(id).conns));
        ++(scene.works(id) && scene.usable(scene.after, id) ? bars[level].count : out);
    }
    const double mean = static_cast<double>(shade.open) / static_cast<double>(shade.servers);
    bars.front().label = "0";
    if (shade.goesByMean()) bars[Shade::most / 2].label = text::decimal(mean, mean < 10 ? 1 : 0);
    bars.back().label = std::to_string(shade.full()) + '+';

    Mark& mark = addMark(figure, "spread", Role::note, area.corner(),
                         "A histogram of the servers by their number of open requests.");
    mark.add(heading("title", "SERVERS BY OPEN REQUESTS", {0, 10}));
    if (out > 0)
        mark.write("out", std::to_string(out) + " unavailable", {0, area.height - 4}, size::small,
                   Weight::semibold, Ink::no);
    addHistogramBars(figure, bars, {area.x, area.y + 16, area.width, area.height - 30});
}

}  // namespace lockstep::figures::balance
