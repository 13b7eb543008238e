// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <numeric>

#include "figures/legend.h"
#include "figures/retry/scene.h"
#include "retry/dependency.h"
#include "retry/events.h"

namespace lockstep::figures::retry {
namespace {

std::vector<Phrase> totalsOf(const core::World& world) {
    return {revealing("calls", "Calls " + std::to_string(world.made)),
            revealing("attempts", " · attempts " + std::to_string(world.tried)),
            revealing("goodput", " · succeeded " + std::to_string(world.succeeded)),
            revealing("gaveup", " · given up " + std::to_string(world.gaveUp))};
}

Phrase descriptionOf(const core::World& world) {
    const std::vector<Phrase> totals = totalsOf(world);
    return std::accumulate(totals.begin(), totals.end(), Phrase());
}

std::vector<Phrase> healthOf(const core::World& world) {
    const char* const healths[] = {"answered by hand", "✓ up", "× down", "! hangs", "elsewhere"};
    const core::Health health = core::seenHealth(world);
    const bool allFail = health == core::Health::up && world.settings.errors == 1'000'000;
    std::vector<Phrase> clauses{
        std::string("Dependency: ") +
        (allFail ? "× up, all attempts fail" : healths[static_cast<std::size_t>(health)])};
    if (world.waiting > 0)
        clauses.push_back(revealing("queue", " · " + std::to_string(world.waiting) + " queued"));
    if (world.wasted > 0)
        clauses.push_back(
            revealing("wasted", " · " + std::to_string(world.wasted) + " served in vain"));
    if (world.doneAgain > 0 || world.settings.keys)
        clauses.push_back(
            revealing("duplicates", " · " + text::count(world.doneAgain, "duplicate")));
    return clauses;
}

// As many of the leading clauses as fit on a line.
Phrase leadingClauses(const std::vector<Phrase>& clauses, double width, double fontSize,
                      Weight weight) {
    Phrase line;
    for (const Phrase& clause : clauses) {
        if (textWidth(line.text + clause.text, fontSize, weight) > width) break;
        line += clause;
    }
    return line;
}

// What is left of the retry budget or the throttle; empty if there is neither.
Phrase limitOf(const core::World& world) {
    const core::Settings& settings = world.settings;
    if (settings.budget)
        return revealing(
            "budget-left",
            "Budget: " + text::count(world.allowance.budget / core::token, "retry", "retries") +
                " left");
    if (!settings.throttle) return {};
    const double tokens = static_cast<double>(world.allowance.throttle) / core::token;
    return revealing("tokens", "Throttle: " + text::decimal(tokens, 1) + " of " +
                                   text::count(*settings.throttle, "token"));
}

void addTotals(Figure& figure, const core::World& world, const Rect& area) {
    constexpr double ringWidth = 22;
    const bool isFailing =
        world.health == core::Health::down || world.health == core::Health::hangs;
    const Phrase health =
        leadingClauses(healthOf(world), area.width - ringWidth, size::label, Weight::medium);
    Mark& mark = addMark(figure, "totals", Role::note, area.corner(), descriptionOf(world));
    mark.write("calls", leadingClauses(totalsOf(world), area.width, size::body, Weight::semibold),
               {0, 14}, size::body, Weight::semibold, Ink::text);
    mark.write("health", health, {0, 32}, size::label, Weight::medium,
               isFailing ? Ink::no : Ink::text);
    mark.write("limit", limitOf(world), {0, 49}, size::label, Weight::medium, Ink::text);
    if (!world.served.running) return;
    Mark& ring = addMark(figure, "served", Role::decoration, {area.right() - 9, area.y + 28});
    ring.add("whole", Circle{{0, 0}, 7}, stroked(Ink::line, 1.5));
    ring.add("ring", Arc{{0, 0}, 7, 0, 360}, stroked(Ink::request, 3)).countdown =
        Countdown{world.served.started.count(), world.served.due.count()};
    const std::string label = "being served";
    if (textWidth(health.text + label, size::label, Weight::medium) + ringWidth < area.width)
        ring.write("words", label, {-14, 4}, size::small, Weight::regular, Ink::muted, Anchor::end);
}

// Below the calls: what multiplies them, or else the legend.
Panel bottomPanel(const Scene& scene) {
    const core::World& world = scene.world;
    const core::Settings& settings = world.settings;
    if (settings.layers > 1) {
        return {"layers",
                {{Dock::bottom, {360, 170}, {360, 270}}},
                [scene](Figure& figure, const Rect& area) { addTree(figure, scene, area); }};
    }
    if (settings.service && settings.timeout && settings.attempts != 1) {
        return {"loop", {{Dock::bottom, {370, 154}}}, [&world](Figure& figure, const Rect& area) {
                    addLoop(figure, world, area);
                }};
    }
    return {"legend", {{Dock::bottom, {360, 24}}}, addSigns, PanelKind::optional};
}

Diagram retryDiagram(const Moment& moment, const ViewState&) {
    const Scene scene = sceneOf(moment);
    const core::World& world = scene.world;
    const Panel bottom = bottomPanel(scene);
    const double callsHeight = 440 - bottom.placements.front().preferred.height;
    return {"No call has been made yet.",
            descriptionOf(world),
            {{"totals",
              {{Dock::top, {360, limitOf(world).empty() ? 36.0 : 53.0}}},
              [&world](Figure& figure, const Rect& area) { addTotals(figure, world, area); }},
             {"calls",
              {{Dock::center, {360, 94}, {868, callsHeight}}},
              [scene](Figure& figure, const Rect& area) { addCalls(figure, scene, area); }},
             bottom}};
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
    catalog.add({.topic = "retry",
                 .diagram = retryDiagram,
                 .legend = legend,
                 .charts = charts(),
                 .emblem = emblem,
                 .pace = 0.5,
                 .opening = "topic retry\n"
                            "arrivals 2\n"
                            "service 200 ms\n"
                            "errors 40 %\n"});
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
    Scene scene{moment.after->as<core::World>()};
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
    while (scene.rows.size() > most)
        scene.rows.erase(scene.rows.begin());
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
