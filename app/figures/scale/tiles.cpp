// SPDX-License-Identifier: GPL-3.0-or-later
// What is measured, large, and below it what theory says.
#include "figures/scale/scene.h"

namespace lockstep::figures::scale {
namespace {

struct Tile {
    std::string id;
    std::string title;
    std::string value;
    std::string beside;
};

std::string timeText(std::optional<Duration> time) { return time ? shortTime(*time) : "–"; }

std::string percent(double part, int decimals) {
    return text::decimal(100 * part, decimals) + " %";
}

// Of the law that fits what was measured elsewhere.
std::vector<Tile> tilesOf(const core::Law& law) {
    const auto peak = core::peakOf(law);
    return {{"contention", "CONTENTION", percent(law.contention, 2), "the serial fraction"},
            {"coherency", "COHERENCY", percent(law.coherency, 4), "per one-way message"},
            {"one", "AT LOAD 1", text::decimal(law.one, 1), "per second"},
            {"peak", "PEAK AT LOAD", peak ? text::decimal(*peak, 1) : "–",
             peak ? "then throughput falls" : "no peak"}};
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
             "capacity " + text::decimal(core::predictedThroughput(world), 1) + "/s"},
            {"busy", "UTILIZATION", now.busy ? text::decimal(100 * *now.busy, 0) + " %" : "–",
             std::to_string(world.settings.workers) +
                 (world.settings.workers == 1 ? " worker" : " workers")},
            {"wait", "MEAN WAIT", timeText(now.wait),
             predicted && isErlang(world) ? "by Erlang C " + shortTime(*predicted)
             : comes && !predicted        ? "more come than can be done"
                                          : ""},
            {"p99", "99 % WITHIN", timeText(measured),
             truth && 2 * *truth > 3 * *measured ? "in truth " + shortTime(*truth) : ""}};
}

}  // namespace

void addTiles(Figure& figure, const World& world, const Rect& area, bool brief) {
    auto tiles = tilesOf(world);
    if (brief)
        tiles = world.settings.arrivals ? std::vector{tiles[1], tiles[2]}
                                        : std::vector{tiles[0], tiles[3]};
    constexpr double gap = 12;
    const auto count = static_cast<double>(tiles.size());
    const double width = (area.width - gap * (count - 1)) / count;
    double x = area.x;
    for (const Tile& tile : tiles) {
        Mark& mark = addMark(figure, "measure/" + tile.id, Role::note, {x, area.y},
                             tile.title + ": " + tile.value +
                                 (tile.beside.empty() ? "." : ", " + tile.beside + '.'));
        mark.add("plate", Box{{0, 0, width, area.height}, 8}, outlined(Ink::panel, Ink::line, 1.2));
        Part title = heading("title", tile.title, {12, 18});
        if (width < 130) std::get<Text>(title.shape).spacing = 0;
        mark.add(std::move(title));
        mark.write("value", tile.value, {12, 43}, size::title, Weight::bold, Ink::text);
        const bool wrong = tile.beside.rfind("in truth", 0) == 0;
        mark.write(wrong ? "truth" : "beside", elided(tile.beside, width - 20, size::small),
                   {12, 62}, size::small, wrong ? Weight::bold : Weight::regular,
                   wrong ? Ink::no : Ink::muted);
        x += width + gap;
    }
}

}  // namespace lockstep::figures::scale
