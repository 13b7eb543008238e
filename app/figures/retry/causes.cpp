// SPDX-License-Identifier: GPL-3.0-or-later
// What keeps an outage going. Layers that retry each other, as a tree: each attempt of a layer is a
// whole call of the next. And the loop of a long queue, waits longer than the clients' patience,
// retries, and so a longer queue (Bronson et al., Metastable Failures, 2021).
#include <algorithm>

#include "figures/retry/scene.h"

namespace lockstep::figures::retry {
namespace {

constexpr std::uint64_t mostDrawn = 256;

// The attempts that the call in the picture has made: the one that is open, or the last.
std::uint64_t attemptsMade(const Scene& scene) {
    std::uint64_t made = 0;
    core::CallNumber newest = 0;
    for (std::size_t i = 0; i < scene.world.calls.size(); ++i) {
        const core::Call& call = scene.world.calls[i];
        if (call.number <= newest) continue;
        newest = call.number;
        made = call.attempts;
    }
    if (newest == 0 && !scene.rows.empty())
        made = static_cast<std::uint64_t>(
            std::prev(std::prev(scene.rows.end())->second.bars.end())->first);
    return made;
}

struct Level {
    std::uint64_t count = 1;
    std::uint64_t leaves = 1;  // attempts at the dependency below each node
    double y = 0;
};

void addLevel(Mark& mark, const Level& level, const Level* above, double width, std::uint64_t made,
              std::uint32_t depth) {
    const double step = width / static_cast<double>(level.count);
    const double radius = std::clamp(step * 0.38, 1.2, 8.0);
    const std::string key = std::to_string(depth) + '-';
    for (std::uint64_t i = 0; i < level.count; ++i) {
        const Point at{step * (static_cast<double>(i) + 0.5), level.y};
        const bool reached = i * level.leaves < made;
        // How an attempt ended is not told here, so no colour of an outcome.
        const Ink ink = !reached ? Ink::line : depth == 0 ? Ink::accent : Ink::request;
        if (above) {
            const std::uint64_t fan = level.count / above->count;
            const double up = width / static_cast<double>(above->count);
            const Point parent{up * (static_cast<double>(i / fan) + 0.5), above->y};
            mark.add("edge-" + key + std::to_string(i), segment(parent, at),
                     stroked(ink, reached ? 1.4 : 0.8));
        }
        mark.add("node-" + key + std::to_string(i), Circle{at, radius},
                 reached ? outlined(ink, ink, 1) : outlined(Ink::panel, Ink::muted, 0.8));
    }
}

}  // namespace

void addTree(Figure& figure, const Scene& scene, const Rect& area) {
    const core::Settings& settings = scene.world.settings;
    const std::uint64_t made = attemptsMade(scene);
    Mark& mark = addMark(figure, "layers", Role::note, area.corner(),
                         "Each layer tries up to " + std::to_string(settings.attempts) +
                             " times what the layer below it does.");
    mark.add(heading("title", "LAYERS MULTIPLY", {0, 12}));
    const double right = 108;
    const double top = 28;
    const double step = (area.height - top - 8) / settings.layers;
    std::vector<Level> levels(1);
    levels[0].leaves = core::attemptsAllowed(settings);
    levels[0].y = top;
    for (std::uint32_t depth = 1; depth <= settings.layers; ++depth) {
        const Level& above = levels.back();
        levels.push_back({above.count * settings.attempts, above.leaves / settings.attempts,
                          top + step * depth});
    }
    for (std::uint32_t depth = settings.layers + 1; depth-- > 0;) {
        const Level& level = levels[depth];
        if (level.count <= mostDrawn)
            addLevel(mark, level, depth > 0 ? &levels[depth - 1] : nullptr, area.width - right,
                     made, depth);
        const std::string text = depth == 0 ? "1 call" : std::to_string(level.count) + " attempts";
        const double left = area.width - right + 12;
        mark.write("count-" + std::to_string(depth), text, {left, level.y + 4}, size::small,
                   Weight::semibold, Ink::text)
            .reveals = depth == 0 ? "" : "attempts";
        if (depth == settings.layers)
            mark.write("where", "at the dependency", {left, level.y - 11}, size::small,
                       Weight::regular, Ink::muted);
    }
}

namespace {

struct LoopBox {
    const char* id;
    const char* title;
    std::string value;
    std::string words;
    Point cell;  // the column and row
};

void addLoopBox(Figure& figure, const LoopBox& box, const Rect& rect, bool feeds) {
    Mark& mark = addMark(figure, {"loop", box.id}, Role::note, rect.corner(),
                         std::string(box.title) + ": " + box.value + ", " + box.words + '.');
    const Ink ink = feeds ? Ink::no : Ink::follower;
    mark.add("body", Box{{0, 0, rect.width, rect.height}, 8},
             outlined(feeds ? ink.soft() : Ink::panel, ink, feeds ? 2 : 1.2));
    mark.write("title", box.title, {rect.width / 2, 15}, size::small, Weight::semibold, Ink::muted,
               Anchor::middle);
    mark.write("value", box.value, {rect.width / 2, 33}, size::heading, Weight::bold,
               feeds ? ink : Ink::text, Anchor::middle);
    mark.write("words", box.words, {rect.width / 2, 49}, size::small, Weight::regular, Ink::muted,
               Anchor::middle);
}

void addArrows(Figure& figure, const std::vector<Rect>& boxes, bool feeds) {
    Mark& mark = addMark(figure, {"loop", "way"}, Role::decoration, Layer::links, {0, 0});
    const Ink ink = feeds ? Ink::no : Ink::line;
    const double width = feeds ? 2.5 : 1.5;
    for (std::size_t i = 0; i < boxes.size(); ++i) {
        const Point next = boxes[(i + 1) % boxes.size()].center();
        const Point along = unit(next - boxes[i].center());
        const Point edge{along.x * boxes[i].width / 2, along.y * boxes[i].height / 2};
        const Point from = boxes[i].center() + edge;
        const Point to = next - edge - along * 6;
        const std::string key = std::to_string(i);
        mark.add("line-" + key, segment(from, to), stroked(ink, width));
        mark.add("head-" + key, arrowHead(to, along, 10, 8), filled(ink));
    }
}

}  // namespace

void addLoop(Figure& figure, const core::World& world, const Rect& area) {
    const lockstep::Time now = world.cluster.now;
    const Duration wait = *world.settings.service * world.waiting;
    const Duration patience = *world.settings.timeout;
    const bool feeds = wait > patience;
    const auto rate = [&](const requests::Rate& one) { return std::to_string(one.at(now)); };
    const std::int64_t capacity =
        1'000'000 / std::max<std::int64_t>(1, world.settings.service->count());
    // The first four form the loop, clockwise.
    const LoopBox stages[] = {
        {"queue",
         "Queue",
         std::to_string(world.waiting),
         text::noun(world.waiting, "attempt"),
         {0, 0}},
        {"wait", "Queueing delay", shortTime(wait), "timeout: " + shortTime(patience), {1, 0}},
        {"retries", "Retries", rate(world.rates.retries), "per second", {1, 1}},
        {"load",
         "Attempts/s",
         rate(world.rates.attempts),
         "capacity: " + std::to_string(capacity),
         {0, 1}},
        {"goodput",
         "Goodput",
         rate(world.rates.goodput),
         "of " + rate(world.rates.calls) + " calls/s",
         {2, 0.5}}};
    addMark(figure, "loop", Role::decoration, area.corner())
        .add(heading("title", feeds ? "THE LOOP FEEDS ITSELF" : "AT THE DEPENDENCY", {0, 12}));
    constexpr double height = 57;
    const double width = std::min(0.3 * area.width, 190.0);
    const Point pitch{std::min((area.width - width) / 2, 240.0),
                      std::min(area.height - 22 - height, 110.0)};
    std::vector<Rect> loop;
    for (const LoopBox& box : stages) {
        const Rect rect{area.x + pitch.x * box.cell.x, area.y + 22 + pitch.y * box.cell.y, width,
                        height};
        addLoopBox(figure, box, rect, feeds);
        if (loop.size() < 4) loop.push_back(rect);
    }
    addArrows(figure, loop, feeds);
}

}  // namespace lockstep::figures::retry
