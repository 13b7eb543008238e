// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "figures/brief_board.h"
#include "figures/hush.h"
#include "figures/legend.h"
#include "figures/retry/scene.h"
#include "retry/dependency.h"
#include "retry/events.h"

namespace lockstep::figures::retry {
namespace {

constexpr double headHeight = 42;
constexpr double crowdHeight = 58;

std::string descriptionOf(const core::World& world) {
    return std::to_string(world.made) + " calls made " + std::to_string(world.tried) +
           " attempts; " + std::to_string(world.succeeded) + " succeeded and " +
           std::to_string(world.gaveUp) + " were given up.";
}

std::string healthWords(const core::World& world) {
    const char* const healths[] = {"answered by hand", "✓ up", "× down", "… hangs", "elsewhere"};
    const auto health = static_cast<std::size_t>(core::seenHealth(world));
    const bool allFail =
        core::seenHealth(world) == core::Health::up && world.settings.errors == 1'000'000;
    std::string text =
        std::string("Dependency: ") + (allFail ? "× up, all attempts fail" : healths[health]);
    if (world.waiting > 0) text += " · " + std::to_string(world.waiting) + " wait";
    if (world.wasted > 0) text += " · " + std::to_string(world.wasted) + " served in vain";
    if (world.doneAgain > 0) text += " · ! carried out twice: " + std::to_string(world.doneAgain);
    return text;
}

// What is left of the allowance, and what of the one that is being served.
std::string limitWords(const core::World& world) {
    const core::Settings& settings = world.settings;
    if (settings.budget)
        return "Budget: " + std::to_string(world.allowance.budget / core::token) + " retries left";
    if (settings.throttle)
        return "Throttle: " +
               text::decimal(static_cast<double>(world.allowance.throttle) / core::token, 1) +
               " of " + std::to_string(*settings.throttle) + " tokens";
    return "";
}

bool isIll(const core::World& world) {
    return world.health == core::Health::down || world.health == core::Health::hangs;
}

void addTotals(Figure& figure, const core::World& world, const Rect& area) {
    const std::string text = "Calls " + std::to_string(world.made) + " · attempts " +
                             std::to_string(world.tried) + " · succeeded " +
                             std::to_string(world.succeeded) + " · given up " +
                             std::to_string(world.gaveUp);
    Mark& mark = addMark(figure, "totals", Role::note, area.corner(), text);
    mark.write("calls", text, {0, 14}, size::body, Weight::semibold, Ink::text);
    mark.write("health", healthWords(world), {0, 33}, size::label, Weight::medium,
               isIll(world) ? Ink::no : Ink::muted);
    mark.write("limit", limitWords(world), {area.width, 14}, size::label, Weight::medium,
               Ink::muted, Anchor::end);
    if (!world.served.running) return;
    Mark& ring = addMark(figure, "served", Role::decoration, {area.right() - 12, area.y + 30});
    Part left = part("ring", Arc{{0, 0}, 7, 0, 360}, stroked(Ink::request, 3));
    left.countdown = Countdown{world.served.started.count(), world.served.due.count()};
    ring.add("whole", Circle{{0, 0}, 7}, stroked(Ink::line, 1.5));
    ring.add(std::move(left));
    ring.write("words", "being served", {-14, 4}, size::small, Weight::regular, Ink::muted,
               Anchor::end);
}

void drawScene(Figure& figure, Scene& scene, const Rect& area) {
    const core::Settings& settings = scene.world.settings;
    const bool layered = settings.layers > 1;
    const bool loops = !layered && settings.service && settings.timeout && settings.attempts != 1;
    const double least = layered ? std::min(190.0, area.height * 0.38) : loops ? 108 : 0;
    const double room = area.height - headHeight - crowdHeight - least - 30;
    keepRows(scene, static_cast<std::size_t>(std::max(1.0, room / leastRow)));
    const double rows = leastRow * static_cast<double>(scene.rows.size());
    if (!layered && rows > 0) scene.grow = std::clamp(0.6 * room / rows, 1.0, 2.4);
    const double bars = 22 + scene.rowHeight() * static_cast<double>(scene.rows.size());
    // What the rows leave free makes the tree larger, or the crowd.
    const double free = std::max(0.0, area.height - headHeight - bars - crowdHeight - least - 16);
    const double crowd = crowdHeight + (layered ? std::min(free, 20.0) : std::min(free, 110.0));
    const double lower = layered ? std::min(least + free - 20, 320.0) : least;
    scene.line = {area.x + 84, area.y, area.width - 84 - 96, area.height};
    addTotals(figure, scene.world, area);
    addBars(figure, scene, {area.x, area.y + headHeight, area.width, bars});
    addCrowd(figure, scene, {area.x, area.y + headHeight + bars, area.width, crowd});
    const Rect below{area.x, area.bottom() - lower, area.width, lower};
    if (layered) addTree(figure, scene, below);
    if (loops) addLoop(figure, scene, below);
    constexpr double signs = 26;
    if (!layered && !loops && free - (crowd - crowdHeight) >= signs + 12)
        addSigns(figure, scene, {area.x, area.bottom() - signs, area.width, signs});
}

// The sums in short lines; returns how high they are.
double addBriefTotals(Figure& figure, const core::World& world, const Rect& area) {
    const std::string text = "Calls " + std::to_string(world.made) + " · attempts " +
                             std::to_string(world.tried) + " · succeeded " +
                             std::to_string(world.succeeded);
    Mark& mark = addMark(figure, "totals", Role::note, area.corner(), text);
    mark.write("calls", text, {0, 14}, size::body, Weight::semibold, Ink::text);
    std::string health = healthWords(world);
    if (world.settings.keys && world.doneAgain == 0) health += " · nothing carried out twice";
    while (textWidth(health, size::label, Weight::medium) > area.width)
        health.erase(health.rfind(" · "));
    mark.write("health", health, {0, 32}, size::label, Weight::medium,
               isIll(world) ? Ink::no : Ink::text);
    const std::string limit = limitWords(world);
    mark.write("limit", limit, {0, 48}, size::label, Weight::medium, Ink::text);
    return headHeight + (limit.empty() ? 0 : 14);
}

// Below the calls there is room for one thing: the tree, the loop, or the crowd.
void drawBriefly(Figure& figure, Scene& scene, const Rect& area) {
    const core::Settings& settings = scene.world.settings;
    const bool layered = settings.layers > 1;
    const bool loops = !layered && settings.service && settings.timeout && settings.attempts != 1;
    const double lower = layered || loops ? 180 : 140;
    const double top = area.y + addBriefTotals(figure, scene.world, area);
    const Rect below{area.x, area.bottom() - lower, area.width, lower};
    const double room = below.y - top - 26;
    keepRows(scene, static_cast<std::size_t>(std::max(1.0, room / leastRow)));
    const auto rows = static_cast<double>(std::max<std::size_t>(1, scene.rows.size()));
    scene.grow = std::clamp(room / rows / leastRow, 1.0, 3.6);
    scene.line = {area.x + 74, area.y, area.width - 74 - 14, area.height};
    addBars(figure, scene, {area.x, top, area.width, 22 + scene.rowHeight() * rows});
    if (layered) return addTree(figure, scene, below);
    if (loops) return addLoop(figure, scene, below);
    addCrowd(figure, scene, {area.x, below.y, area.width, 100});
    addSigns(figure, scene, {area.x, area.bottom() - 26, area.width, 26});
}

Figure retryFigure(const Moment& moment, const FigureOptions& options) {
    Scene scene = sceneOf(moment);
    scene.brief = options.brief;
    return board(
        moment, options, {"No call has been made yet.", descriptionOf(scene.world)},
        [&](Figure& figure, const Rect& area) {
            scene.brief ? drawBriefly(figure, scene, widened(area))
                        : drawScene(figure, scene, area);
        },
        scene.brief ? briefBoard(options) : BoardSizes{});
}

Figure legend(Size room) {
    return legendOfCells(
        {{"…", Ink::request, Ink::request, "Under way", "an attempt without an answer yet"},
         {"✓", Ink::yes, Ink::yes, "Succeeded", "the call is done"},
         {"×", Ink::no, Ink::no, "Failed", "the client backs off, or gives up"},
         {"late", Ink::candidate, Ink::candidate, "Timed out",
          "the dependency may still work on it"},
         {"?", Ink::candidate, Ink::candidate, "Reply lost",
          "it was carried out, but its client does not know"},
         {"100 ms", Ink::muted, Ink::none, "Back-off", "the wait before the next attempt"}},
        room);
}

// Offered load against goodput against retries, on one scale, and behind them how the dependency
// is. Attempts over time: stairs where clients come together, a slope where jitter has scattered
// them.
std::vector<ChartSpec> charts() {
    const std::vector<std::string> names{"by hand", "up", "down", "hangs"};
    const std::vector<Ink> inks{Ink::follower, Ink::leader, Ink::no, Ink::candidate};
    return {{"load",
             "Load, goodput and retries",
             {"load", "calls-rate", "goodput-rate", "retries-rate"},
             "health",
             names,
             inks},
            {"attempts", "Attempts over time", {"attempts", "calls", "goodput"}},
            {"amplification", "Attempts per call", {"amplification"}},
            {"queue", "Attempts waiting at the dependency", {"queue"}, "health", names, inks},
            {"wasted", "Served in vain, and given up", {"wasted", "gaveup"}},
            {"effects", "Calls carried out, and calls that succeeded", {"effects", "goodput"}}};
}

// The sums. Bars and columns can still be counted, and the loop is there to be read.
void hush(Figure& figure) {
    dropParts(figure, "totals", {"calls", "limit"});
    dropParts(figure, "crowd", {"most"});
    dropParts(figure, "layers", {"count-1", "count-2", "count-3", "count-4", "count-5"});
    dropSentences(figure, {"calls made", "Calls ", "At most"});
    for (Mark& mark : figure.marks) {
        if (mark.id != "totals") continue;
        // What the dependency did in vain or twice stands behind how it is.
        for (Part& part : mark.parts)
            if (Text* text = std::get_if<Text>(&part.shape))
                text->words = text->words.substr(0, text->words.find(" · "));
    }
}

// Two attempts fail, each wait is longer, and the last one succeeds.
void emblem(Mark& mark) {
    const double places[] = {-50, -25, 2, 49};
    constexpr double low = 20;
    for (int i = 0; i < 4; ++i) {
        const std::string key = std::to_string(i);
        const double x = places[i];
        if (i > 0) {
            const double from = places[i - 1];
            const double high = low - 10 - 1.05 * (x - from);
            Path wait;
            wait.moveTo({from, low - 10}).curveTo({from, high}, {x, high}, {x, low - 10});
            mark.add("wait" + key, wait, stroked(Ink::muted, 2.2));
        }
        const Ink ink = i == 3 ? Ink::yes : Ink::no;
        mark.add("answer" + key, Circle{{x, low}, 10}, filled(ink));
        mark.add("sign" + key, i == 3 ? checkGlyph({x, low}, 10) : crossGlyph({x, low}, 10),
                 stroked(ink.on(), 2.4));
    }
}

}  // namespace

void addTo(FigureCatalog& catalog) {
    TopicFigures figures{"retry", retryFigure, legend, charts(), {}, hush, emblem};
    figures.pace = 0.5;
    figures.opening =
        "topic retry\n"
        "arrivals 2\n"
        "service 200 ms\n"
        "errors 40 %\n";
    catalog.add(std::move(figures));
}

namespace {

// How far back the bars look.
constexpr Step mostSteps = 600;

void note(Scene& scene, const Event& event, lockstep::Time at, bool lit) {
    const auto field = [&](std::size_t i) { return event.fields[i].value; };
    const auto end = [&](std::int64_t call, std::int64_t attempt, Bar::End how) {
        Bar& bar = scene.rows[call].bars[attempt];
        bar.ended = at;
        bar.end = how;
        bar.lit = lit;
    };
    if (event.kind == &core::events.tried) {
        scene.rows[field(0)].bars[field(1)] = {at, at, Bar::End::underWay, lit};
        scene.tries.push_back(at);
    }
    if (event.kind == &core::events.succeeded) {
        end(field(0), field(1), Bar::End::success);
        scene.rows[field(0)].succeeded = true;
    }
    if (event.kind == &core::events.failed || event.kind == &core::events.pushedBack ||
        event.kind == &core::events.forbidden)
        end(field(1), field(0), Bar::End::failure);
    if (event.kind == &core::events.timedOut) {
        Bar& bar = scene.rows[field(1)].bars[field(0)];
        const bool lost = bar.end == Bar::End::lost;
        end(field(1), field(0), lost ? Bar::End::lost : Bar::End::timeout);
    }
    if (event.kind == &core::events.replyLost) end(field(1), field(0), Bar::End::lost);
    if (event.kind == &core::events.crashed) {
        const auto row = scene.rows.find(field(0));
        if (row != scene.rows.end() && !row->second.bars.empty())
            end(field(0), row->second.bars.rbegin()->first, Bar::End::failure);
    }
    if (event.kind == &core::events.gaveUp) scene.rows[field(0)].gaveUp = true;
}

// What the world knows of the calls that are open: when they try again.
void addWaits(Scene& scene) {
    for (core::Slot slot = 0; slot < scene.world.calls.size(); ++slot) {
        const core::Call& call = scene.world.calls[slot];
        const auto row = scene.rows.find(call.number);
        if (call.number == 0 || row == scene.rows.end()) continue;
        if (const Timer* again = scene.world.retries.find(slot)) row->second.again = *again;
        if (scene.world.settings.deadline)
            row->second.deadline = call.started + *scene.world.settings.deadline;
    }
}

}  // namespace

Scene sceneOf(const Moment& moment) {
    Scene scene{moment, moment.after->as<core::World>()};
    if (!moment.history) return scene;
    const Step last = moment.step;
    for (Step step = last > mostSteps ? last - mostSteps : 1; step <= last; ++step) {
        const lockstep::Time at = moment.history->timeAt(step);
        for (const Event& event : moment.history->eventsAt(step))
            note(scene, event, at, step == moment.step);
    }
    // An attempt that began too long ago has an end and no beginning.
    for (auto& [number, row] : scene.rows)
        std::erase_if(row.bars, [](const auto& bar) {
            return bar.second.sent.count() == 0 && bar.second.ended.count() > 0 && bar.first > 1;
        });
    std::erase_if(scene.rows, [](const auto& row) { return row.second.bars.empty(); });
    addWaits(scene);
    return scene;
}

void keepRows(Scene& scene, std::size_t most) {
    while (scene.rows.size() > most) {
        scene.rows.erase(scene.rows.begin());
        ++scene.hidden;
    }
    scene.first = lockstep::Time::max();
    scene.last = scene.world.cluster.now;
    for (const auto& [number, row] : scene.rows) {
        for (const auto& [attempt, bar] : row.bars)
            scene.first = std::min(scene.first, bar.sent);
        if (row.again) scene.last = std::max(scene.last, row.again->due);
    }
    if (scene.rows.empty()) scene.first = scene.last;
    // At the first moment there is nothing to measure by yet.
    if (scene.last == scene.first) scene.last = scene.first + Duration(100'000);
}

}  // namespace lockstep::figures::retry
