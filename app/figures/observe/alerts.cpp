// SPDX-License-Identifier: GPL-3.0-or-later
// The alerting rule with the numbers that it compares, the error budget, and the alert's test.
#include <fmt/format.h>

#include <algorithm>

#include "figures/kit/count.h"
#include "figures/observe/scene.h"

namespace lockstep::figures::observe {
namespace {

constexpr double alertPadding = 10;

std::string windowText(Duration window) {
    using std::chrono::minutes;
    if (window % std::chrono::hours(1) == Duration::zero())
        return std::to_string(window / std::chrono::hours(1)) + " h";
    return window % minutes(1) == Duration::zero() ? std::to_string(window / minutes(1)) + " min"
                                                   : toText(window);
}

std::string ruleText(const shop::AlertSettings& alert, bool isWide) {
    if (alert.rule == shop::AlertRule::burnRate)
        return isWide ? "Page if both windows of a pair exceed the limit"
                      : "Page on a high burn rate";
    const std::string threshold = text::percent(alert.threshold / 1e6, 4);
    const std::string window = windowText(alert.window);
    return isWide ? fmt::format("Page if the error rate over {} exceeds {}", window, threshold)
                  : fmt::format("Page if errors > {} in {}", threshold, window);
}

// A window of time that the rule evaluates.
struct AlertWindow {
    Duration length;
    Phrase value;
    Phrase shortValue;
    bool isAbove = false;
};

// Each row is one reason to page: all of its windows are above their limit.
std::vector<std::vector<AlertWindow>> alertWindows(const shop::World& world) {
    const shop::AlertSettings& settings = world.alerting;
    const lockstep::Time now = world.cluster.now;
    if (settings.rule == shop::AlertRule::threshold) {
        const shop::Count count = world.tally.since(now - settings.window);
        const std::string value = count.all == 0   ? "no requests"
                                  : count.all == 1 ? fmt::format("{} of 1 failed", count.bad)
                                                   : fmt::format("{} of {} failed", count.bad,
                                                                 text::count(count.all, "request"));
        return {{{settings.window, value, value, world.alerts.aboveSince.has_value()}}};
    }
    const auto evaluate = [&](Duration length, std::uint64_t tenths) -> AlertWindow {
        const shop::Burn burn = shop::burnOf(world.tally, now, length, settings);
        const std::string limit = text::decimal(static_cast<double>(tenths) / 10, 1);
        if (burn.allowed == 0) return {length, "no requests", "–"};
        const Phrase rate = revealing(
            "burn.WINDOW",
            text::decimal(static_cast<double>(burn.spent) / static_cast<double>(burn.allowed), 1),
            "?");
        return {length, "burn rate " + rate + (" (limit " + limit + ')'), rate + "×",
                burn.isAbove(tenths)};
    };
    std::vector<std::vector<AlertWindow>> rows;
    rows.reserve(std::size(shop::pageRules));
    for (const shop::BurnRule& rule : shop::pageRules)
        rows.push_back(
            {evaluate(rule.longWindow, rule.tenths), evaluate(rule.shortWindow, rule.tenths)});
    return rows;
}

void addWindowCard(Figure& figure, const AlertWindow& window, const Rect& box) {
    const std::string length = windowText(window.length);
    const Ink ink = window.isAbove ? Ink::no : Ink::follower;
    Mark& mark = addMark(figure, {"window", window.length.count()}, Role::note, box.center(),
                         "Last " + length + ": " + window.value + '.');
    mark.add("box", Box{around({}, {box.width, box.height}), 6},
             outlined(ink.soft(), ink, window.isAbove ? 2.2 : 1.2));
    if (box.height < 34) {
        mark.label("value", length + ": " + window.shortValue, {}, size::small, Weight::medium,
                   Ink::text);
        return;
    }
    const double fitting = (box.width - 8) / textWidth(window.value.text, 1, Weight::semibold);
    mark.label("length", "Last " + length, {0, -9}, size::small, Weight::regular, Ink::text);
    mark.label("value", fitting < size::small ? window.shortValue : window.value, {0, 8},
               std::clamp(fitting, size::small, size::heading), Weight::semibold, Ink::text);
}

// With a radius of 0, it is a pill instead of a node.
void addAlertState(Figure& figure, const char* id, const GraphNode& place,
                   const shop::Alert& alert) {
    GraphNode node = place;
    const std::string state = alert.firing ? "firing" : "quiet";
    node.state = revealing(id, state);
    node.ink = alert.firing ? Ink::no : Ink::follower;
    const Phrase label = node.name + revealing(id, ": " + state);
    if (node.radius > 0) {
        addNode(figure, {"alert", id}, node, label + '.').role = Role::note;
    } else {
        addPill(addMark(figure, {"alert", id}, Role::note, node.center, label + '.'), "state",
                label, {}, alert.firing ? Ink::no : Ink::muted);
    }
}

}  // namespace

void addAlerts(Figure& figure, const shop::World& world, const Rect& area) {
    constexpr double gap = 6;
    constexpr double pillColumn = 92;
    std::string rule = ruleText(world.alerting, area.width > 440);
    if (area.width > 460) rule += " (checked every " + toText(shop::evaluationInterval) + ')';
    addCard(addMark(figure, "rule", Role::note, Layer::backdrop, {}, rule + '.'), area, rule);
    const Rect body{area.x + alertPadding, area.y + cardTitleHeight + 2,
                    area.width - 2 * alertPadding, area.height - cardTitleHeight - 2 - gap};
    // A threshold alert never opens a ticket.
    const bool hasTicket = world.alerting.rule == shop::AlertRule::burnRate;
    const double radius = area.width > 480 ? std::min(40.0, body.height / 2 - 2) : 0;
    const double column = radius > 0 ? 2 * radius + gap : pillColumn;
    GraphNode page{{body.right() - column / 2, body.center().y}, radius, "Page"};
    if (hasTicket) {
        const Point apart = radius > 0 ? Point{column, 0} : Point{0, 24};
        page.center = page.center - (radius > 0 ? apart : apart * 0.5);
        addAlertState(figure, "ticket", {page.center + apart, radius, "Ticket"},
                      world.alerts.ticket);
    }
    addAlertState(figure, "page", page, world.alerts.page);

    const auto rows = alertWindows(world);
    const double right = page.center.x - column / 2 - (radius > 0 ? 40 : 0);
    const double height = std::min(76.0, body.height / static_cast<double>(rows.size()));
    double y = body.center().y - height * static_cast<double>(rows.size()) / 2;
    for (std::size_t i = 0; i < rows.size(); ++i, y += height) {
        const double width = (right - body.x) / static_cast<double>(rows[i].size());
        double x = body.x;
        for (const AlertWindow& window : rows[i]) {
            addWindowCard(figure, window, {x, y + 2, width - gap, height - 4});
            x += width;
        }
        if (radius == 0) continue;
        const GraphNode rowEnd{{right - gap, y + height / 2}, 0, {}};
        addEdge(figure, {"rule", i}, routeBetween(rowEnd, page), stroked(Ink::muted, 1.8))
            .add("join", segment({body.x + gap, rowEnd.center.y}, rowEnd.center),
                 stroked(Ink::muted, 1.8));
    }
}

void addBudget(Figure& figure, const shop::World& world, const Rect& panel) {
    // As the only panel, it is given the whole diagram, where the bar would be a solid block.
    constexpr double maxHeight = 64;
    const Rect area = around(panel.center(), {panel.width, std::min(panel.height, maxHeight)});
    const double left = shop::budgetLeft(world.tally, world.cluster.now, world.alerting) / 1e6;
    const Phrase label = revealing("budget", text::percent(left), "?") + " left";
    const std::string objective = text::percent(world.alerting.objective / 1e6, 4);
    Mark& mark = addMark(figure, "budget", Role::note, Layer::nodes, {},
                         "The error budget has " + label + '.');
    addCard(mark, area,
            area.width > 360 ? "30-day error budget for a " + objective + " SLO" : "Error budget");
    mark.label("left", label, {area.right() - alertPadding, area.y + cardTitleHeight / 2 + 2},
               size::label, Weight::bold, Ink::text, Anchor::end);
    const Rect bar{area.x + alertPadding, area.y + cardTitleHeight + 3,
                   area.width - 2 * alertPadding, area.height - cardTitleHeight - 3 - alertPadding};
    mark.add("unknown", Box{bar, 3}, stroked(Ink::muted, 1, Dash::dashed)).standsInFor = "budget";
    addMeter(mark, {left, Ink::yes}, bar, "budget");
}

void addScore(Figure& figure, const shop::World& world, const Rect& area) {
    const shop::Score& score = world.score;
    Mark& mark = addMark(figure, "score", Role::note, Layer::nodes, {}, "Alert test results:");
    addCard(mark, area, "Alert test over ten simulated days");
    const double y = area.center().y + 4;
    double x = area.x + area.width / 6;
    const auto add = [&](const char* fact, const std::string& value, const std::string& label,
                         bool isBad) {
        const Phrase shown = score.incidents == 0 ? "–" : revealing(fact, value, "?");
        mark.label(fact, shown, {x, y}, size::title, Weight::bold, isBad ? Ink::no : Ink::text);
        addMuted(mark, std::string(fact) + "-label", label, {x, y + 19});
        mark.description += " " + shown + (' ' + label + '.');
        x += area.width / 3;
    };
    add("score.found", fmt::format("{} of {}", score.found, score.incidents), "incidents detected",
        score.found < score.incidents);
    add("score.false", std::to_string(score.falsePages), "false alarms", score.falsePages > 0);
    add("score.delay", score.found == 0 ? "–" : shortTime(score.delay), "detection time", false);
}

}  // namespace lockstep::figures::observe
