// SPDX-License-Identifier: GPL-3.0-or-later
// What is measured, large, and below it what theory says.
#include "figures/scale/scene.h"

namespace lockstep::figures::scale {
namespace {

struct Tile {
    std::string id;
    std::string title;
    std::string value;
    std::string note;
    std::string_view noteReveals;  // empty for a warning, which is never hidden
    std::string_view valueReveals = {};
};

std::string timeText(std::optional<Duration> time) { return time ? shortTime(*time) : "–"; }

// Of the law that fits what was measured elsewhere.
std::vector<Tile> tilesOf(const core::Law& law) {
    const auto peak = core::peakOf(law);
    return {
        {"contention", "CONTENTION", text::percent(law.contention, 2), "the serial fraction",
         "sigma"},
        {"coherency", "COHERENCY", text::percent(law.coherency, 4), "per one-way message", "kappa"},
        {"one", "AT LOAD 1", text::decimal(law.one, 1), "per second", "lambda"},
        {"peak", "PEAK AT LOAD", peak ? text::decimal(*peak, 1) : "–",
         peak ? "then throughput falls" : "no peak", "peak", "peak"}};
}

std::vector<Tile> tilesOf(const World& world) {
    if (onlyCurve(world) && world.fitted.value) return tilesOf(*world.fitted);
    const core::Averages now = core::averagesOf(world);
    const auto measured = core::measuredTime(world, 99);
    const auto truth = core::trueTime(world, 99);
    const auto predicted = core::predictedWait(world);
    const bool comes = world.settings.arrivals.has_value();
    return {{"throughput", "THROUGHPUT",
             now.throughput ? text::decimal(*now.throughput, 1) + "/s" : "–",
             "capacity " + text::decimal(core::predictedThroughput(world), 1) + "/s",
             "predicted.throughput"},
            {"busy", "UTILIZATION", now.busy ? text::percent(*now.busy, 0) : "–",
             text::count(world.settings.workers, "worker"), "workers"},
            {"wait", "MEAN WAIT", timeText(now.wait),
             predicted && isErlang(world) ? "by Erlang C " + shortTime(*predicted)
             : comes && !predicted        ? "overloaded"
                                          : "",
             "predicted.wait"},
            {"p99",
             "P99 LATENCY",
             timeText(measured),
             truth && 2 * *truth > 3 * *measured ? "in truth " + shortTime(*truth) : "",
             {}}};
}

}  // namespace

void addTiles(Figure& figure, const World& world, const Rect& area) {
    constexpr double gap = 10;
    constexpr double minWidth = 132;
    auto tiles = tilesOf(world);
    if (area.width < 4 * minWidth + 3 * gap)
        tiles = world.settings.arrivals ? std::vector{tiles[1], tiles[2]}
                                        : std::vector{tiles[0], tiles[3]};
    const double width = (area.width + gap) / static_cast<double>(tiles.size()) - gap;
    double x = area.x;
    for (const Tile& tile : tiles) {
        Mark& mark = addMark(
            figure, {"measure", tile.id}, Role::note, {x, area.y},
            tile.title + revealing(tile.valueReveals, ": " + tile.value) +
                revealing(tile.noteReveals, tile.note.empty() ? "" : ", " + tile.note) + '.');
        mark.add("plate", Box{{0, 0, width, tileHeight}, 8}, outlined(Ink::panel, Ink::line, 1.2));
        mark.add(heading("title", tile.title, {12, 18}));
        mark.write("value", tile.value, {12, 43}, size::title, Weight::bold, Ink::text).reveals =
            tile.valueReveals;
        const bool warns = tile.noteReveals.empty();
        Part& note =
            mark.write("note", elided(tile.note, width - 14, size::small), {12, 62}, size::small,
                       warns ? Weight::bold : Weight::regular, warns ? Ink::no : Ink::muted);
        note.reveals = tile.noteReveals;
        x += width + gap;
    }
}

}  // namespace lockstep::figures::scale
