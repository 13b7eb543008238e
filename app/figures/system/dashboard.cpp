// SPDX-License-Identifier: GPL-3.0-or-later
// What whoever is on call would look at: bars for the last second, or with shards four numbers,
// each with how it went.
#include <algorithm>

#include "figures/system/scene.h"
#include "system/night.h"

namespace lockstep::figures::system {
namespace {

constexpr Duration shownTime = 8 * core::nightHour;
constexpr int samples = 80;

// A gauge at even moments up to now. They stay the same while time passes, so the line is calm.
std::vector<double> courseOf(const Moment& moment, std::string_view id) {
    if (!moment.history) return {};
    const auto& gauges = core::Topic::info().gauges;
    const auto gauge = std::find_if(gauges.begin(), gauges.end(),
                                    [&](const GaugeSpec& one) { return one.id == id; });
    const Duration each = shownTime / samples;
    const std::int64_t last = moment.time / each;
    const std::int64_t first = std::max<std::int64_t>(0, last - samples);
    std::vector<double> values(static_cast<std::size_t>(last - first + 1));
    moment.history->visitSeries(gauge - gauges.begin(), {}, [&](std::span<const GaugePoint> all) {
        for (std::int64_t i = first; i <= last; ++i) {
            const auto after = std::partition_point(all.begin(), all.end(), [&](auto& point) {
                return point.step <= moment.step && point.time <= i * each;
            });
            if (after != all.begin()) values[i - first] = std::prev(after)->value;
        }
    });
    return values;
}

struct Tile {
    const char* gauge;
    const char* title;
    std::uint64_t value;
    std::string beside;
    Ink ink;
    bool isBad;
    const char* against = nullptr;  // a second gauge, as a thin line
};

void addCourses(Mark& mark, const Moment& moment, const Tile& tile, const Rect& plot) {
    const auto values = courseOf(moment, tile.gauge);
    const auto others = tile.against ? courseOf(moment, tile.against) : std::vector<double>();
    double most = 10;
    for (const auto* course : {&values, &others})
        for (const double value : *course)
            most = std::max(most, value);
    const auto lineOf = [&](const std::vector<double>& course) {
        Path line;
        for (std::size_t i = 0; i < course.size(); ++i) {
            const Point at{plot.x + plot.width * static_cast<double>(i) / samples,
                           plot.bottom() - plot.height * course[i] / most};
            i == 0 ? line.moveTo(at) : line.lineTo(at);
        }
        return line;
    };
    mark.add("axis", segment({plot.x, plot.bottom()}, {plot.right(), plot.bottom()}),
             stroked(Ink::line, 1));
    if (others.size() > 1) mark.add("against", lineOf(others), stroked(Ink::muted, 0.8));
    if (values.size() > 1) mark.add("course", lineOf(values), stroked(tile.ink, 1.8));
}

void addTile(Figure& figure, const Moment& moment, const Tile& tile, const Rect& rect) {
    const std::string value = std::to_string(tile.value);
    Mark& mark = addMark(figure, {"dashboard", tile.gauge}, Role::note, rect.corner(),
                         std::string(tile.title) + ": " + value + ' ' + tile.beside + '.');
    mark.add("body", Box{{0, 0, rect.width, rect.height}, 8},
             outlined(Ink::panel, tile.isBad ? Ink::no : Ink::line, tile.isBad ? 2 : 1));
    mark.write("title", (tile.isBad ? "! " : "") + std::string(tile.title), {10, 18}, size::label,
               Weight::semibold, tile.isBad ? Ink::no : Ink::text);
    mark.write("value", value, {10, 42}, size::title, Weight::bold, Ink::text);
    const double left = 16 + textWidth(value, size::title, Weight::bold);
    mark.write("beside", elided(tile.beside, rect.width - left - 6, size::small), {left, 42},
               size::small, Weight::regular, Ink::muted);
    addCourses(mark, moment, tile, {10, 50, rect.width - 20, rect.height - 58});
}

std::vector<Tile> tilesOf(const core::World& world) {
    const lockstep::Time now = world.cluster.now;
    const retry::Rates& rates = world.clients.rates;
    const std::uint32_t calls = rates.calls.at(now);
    const std::uint32_t good = rates.goodput.at(now);
    const std::uint32_t retries = rates.retries.at(now);
    const std::uint32_t stored = world.stored.at(now);
    const auto age = lockstep::queue::ageOfOldest(world.orders, now);
    const bool isOld = age && *age > std::chrono::seconds(3);
    return {{"goodput-rate", "Goodput", good, "for " + std::to_string(calls) + " calls a second",
             Ink::yes, 2 * good + 4 < calls, "calls-rate"},
            {"retries-rate", "Retries", retries, "a second", Ink::candidate, retries > calls + 4},
            {"orders-open", "Open orders", core::openOrders(world),
             age ? "the oldest " + shortTime(*age) : "all are done", Ink::request, isOld},
            {"stored-rate", "Stored", stored, "a second", Ink::leader, isOld && stored == 0}};
}

void addClock(Figure& figure, const core::World& world, const Rect& rect) {
    const core::Night& night = world.night;
    const std::string time = night.began ? core::timeOfNight(world) : "So far";
    const std::string part =
        night.isOver() ? percentOf(night.answered, night.ended)
                       : percentOf(world.answered() - night.answered, world.ended() - night.ended);
    Mark& mark = addMark(figure, "clock", Role::note, rect.center(),
                         time + ": " + part + " of the calls succeeded.");
    mark.label("time", time, {0, -26}, size::heading, Weight::semibold, Ink::muted);
    mark.label("share", part, {0, 2}, size::title, Weight::bold, Ink::text);
    mark.label("of", "succeeded", {0, 24}, size::small, Weight::regular, Ink::muted);
}

}  // namespace

void addDashboard(Figure& figure, const Scene& scene, const Rect& area) {
    constexpr double gap = 10;
    const Rect clock{area.x, area.y, 86, area.height};
    addClock(figure, scene.world, clock);
    const auto tiles = tilesOf(scene.world);
    const double each = (area.width - clock.width) / static_cast<double>(tiles.size());
    Rect rect{clock.right() + gap, area.y, each - gap, area.height};
    for (const Tile& tile : tiles) {
        addTile(figure, scene.moment, tile, rect);
        rect.x += each;
    }
}

void addLoad(Figure& figure, const Scene& scene, const Rect& area) {
    const core::World& world = scene.world;
    const lockstep::Time now = world.cluster.now;
    const retry::Rates& rates = world.clients.rates;
    struct Row {
        const char* id;
        const char* name;
        std::uint32_t value;
        Ink ink;
    };
    const Row rows[] = {{"calls", "Calls", rates.calls.at(now), Ink::follower},
                        {"requests", "Requests to the servers", world.load.at(now), Ink::request},
                        {"retries", "Retries", rates.retries.at(now), Ink::candidate},
                        {"goodput", "Goodput", rates.goodput.at(now), Ink::yes}};
    double most = 10;
    for (const Row& row : rows)
        most = std::max(most, static_cast<double>(row.value));
    Mark& head = addMark(figure, "load", Role::decoration, area.corner());
    head.add(heading("title", "IN THE LAST SECOND", {0, 12}));
    const double left = 160;
    const double width = area.width - left - 50;
    double y = area.y + 20;
    for (const Row& row : rows) {
        const std::string number = std::to_string(row.value);
        Mark& mark = addMark(figure, {"load", row.id}, Role::note, {area.x, y},
                             std::string(row.name) + " in the last second: " + number + '.');
        mark.write("name", row.name, {0, 12}, size::label, Weight::medium, Ink::text);
        mark.add("room", Box{{left, 3, width, 11}, 3}, stroked(Ink::line, 1));
        const double length = width * row.value / most;
        if (row.value > 0) mark.add("bar", Box{{left, 3, length, 11}, 3}, filled(row.ink));
        mark.write("value", number, {left + width + 8, 13}, size::label, Weight::semibold,
                   Ink::text);
        y += 18;
    }
}

}  // namespace lockstep::figures::system
