// SPDX-License-Identifier: GPL-3.0-or-later
// The measurements, each with the theoretical value below it.
#include "figures/scale/scene.h"

namespace lockstep::figures::scale {
namespace {

struct Tile {
    std::string id;
    std::string title;
    std::string value;
    std::string note;
    std::string_view noteReveals;
    std::string_view valueReveals = {};
    bool isWarning = false;
};

std::string timeText(std::optional<Duration> time) { return time ? shortTime(*time) : "–"; }

// Of the law that fits what was measured elsewhere.
std::vector<Tile> tilesOf(const core::Law& law) {
    const auto peak = core::peakOf(law);
    return {{"contention", "Contention", text::percent(law.contention, 2), "σ in the USL", "sigma"},
            {"coherency", "Coherency", text::percent(law.coherency, 4), "κ in the USL", "kappa"},
            {"one", "At load 1", text::decimal(law.one, 1), "per second", "lambda"},
            {"peak", "Load at peak", peak ? text::decimal(*peak, 1) : "–",
             peak ? "then throughput falls" : "no peak", "peak", "peak"}};
}

std::vector<Tile> tilesOf(const World& world) {
    if (onlyCurve(world) && world.fitted.value) return tilesOf(*world.fitted);
    const core::Averages now = core::averagesOf(world);
    const auto measured = core::measuredTime(world, 99);
    const auto truth = core::trueTime(world, 99);
    const auto predicted = core::predictedWait(world);
    const bool comes = world.settings.arrivals.has_value();
    // The Erlang C formula assumes one shared queue.
    const bool isPredictable = isErlang(world) && !world.has(core::Flaw::ownQueues);
    const bool isOmitting = truth && 2 * *truth > 3 * *measured;
    return {{"throughput", "Throughput",
             now.throughput ? text::decimal(*now.throughput, 1) + "/s" : "–",
             "capacity " + text::decimal(core::predictedThroughput(world), 1) + "/s",
             "predicted.throughput", "throughput"},
            {"busy", "Utilization", now.busy ? text::percent(*now.busy, 0) : "–",
             "of " + text::count(world.settings.workers, "worker"), "", "busy"},
            {"wait", "Mean wait", timeText(now.wait),
             predicted && isPredictable ? "predicted " + shortTime(*predicted)
             : comes && !predicted      ? "overloaded"
                                        : "",
             "predicted.wait", "wait"},
            {"p99", "p99 latency", timeText(measured),
             isOmitting ? "corrected " + shortTime(*truth) : "", "", "p99", true}};
}

}  // namespace

void addTiles(Figure& figure, const World& world, const Rect& area) {
    const double gap = area.width < 500 ? 5 : 10;
    const std::vector<Tile> tiles = tilesOf(world);
    const double width = (area.width + gap) / static_cast<double>(tiles.size()) - gap;
    const double maxTextWidth = width - 8;
    double x = area.x + width / 2;
    for (const Tile& tile : tiles) {
        Mark& mark = addMark(
            figure, {"measure", tile.id}, Role::note, {x, area.y},
            tile.title + revealing(tile.valueReveals, ": " + tile.value) +
                revealing(tile.noteReveals, tile.note.empty() ? "" : ", " + tile.note) + '.');
        x += width + gap;
        addCard(mark, {-width / 2, 0, width, tileHeight});
        mark.label("title", tile.title, {0, 14}, size::label, Weight::semibold, Ink::muted);
        const double fitting = maxTextWidth / textWidth(tile.value, 1, Weight::bold);
        mark.label("value", revealing(tile.valueReveals, tile.value, "?"), {0, 36},
                   std::clamp(fitting, size::small, size::title), Weight::bold, Ink::text);
        const Weight weight = tile.isWarning ? Weight::bold : Weight::regular;
        if (textWidth(tile.note, size::small, weight) > maxTextWidth) continue;
        mark.label("note", tile.note, {0, 58}, size::small, weight,
                   tile.isWarning ? Ink::no : Ink::muted)
            .reveals = tile.noteReveals;
    }
}

}  // namespace lockstep::figures::scale
