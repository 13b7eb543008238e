// SPDX-License-Identifier: GPL-3.0-or-later
// The alerting rule with the numbers that it compares, the error budget, and the alert's test.
#include <fmt/core.h>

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

std::string delayText(Duration delay) {
    using std::chrono::minutes;
    return delay < minutes(2) ? shortTime(delay) : windowText(std::chrono::round<minutes>(delay));
}

std::string ruleText(const shop::AlertSettings& alert) {
    if (alert.rule == shop::AlertRule::burnRate) return "Page if two windows burn too fast";
    return "Page if over " + text::percent(alert.threshold / 1e6, 4) + " fail in " +
           windowText(alert.window);
}

// One comparison that the rule makes.
struct AlertInput {
    std::string window;
    Phrase value;
    bool isAbove = false;
};

std::vector<AlertInput> alertInputs(const shop::World& world) {
    const shop::AlertSettings& settings = world.alerting;
    const lockstep::Time now = world.cluster.now;
    if (settings.rule == shop::AlertRule::threshold) {
        const shop::Count count = world.tally.since(now - settings.window);
        return {{"Last " + windowText(settings.window),
                 fmt::format("{} of {} failed", count.bad, text::count(count.all, "request")),
                 world.alerts.aboveSince.has_value()}};
    }
    const auto rateOver = [&](Duration window) -> std::string {
        const shop::Burn burn = shop::burnOf(world.tally, now, window, settings);
        if (burn.allowed == 0) return "–";
        return text::decimal(static_cast<double>(burn.spent) / static_cast<double>(burn.allowed),
                             1);
    };
    std::vector<AlertInput> inputs;
    inputs.reserve(std::size(shop::pageRules));
    for (const shop::BurnRule& rule : shop::pageRules) {
        const auto isAbove = [&](Duration window) {
            return shop::burnOf(world.tally, now, window, settings).isAbove(rule.tenths);
        };
        inputs.push_back(
            {windowText(rule.longWindow) + ", " + windowText(rule.shortWindow),
             "burn rate " +
                 revealing("burn.WINDOW",
                           rateOver(rule.longWindow) + ", " + rateOver(rule.shortWindow) + ' ') +
                 "(limit " + text::decimal(static_cast<double>(rule.tenths) / 10, 1) + ')',
             isAbove(rule.longWindow) && isAbove(rule.shortWindow)});
    }
    return inputs;
}

void addAlertState(Figure& figure, const char* id, const std::string& name,
                   const shop::Alert& alert, Point at) {
    const std::string label = name + (alert.firing ? ": firing" : ": quiet");
    Mark& mark = addMark(figure, {"alert", id}, Role::note, at, label + '.');
    mark.reveals = id;
    addPill(mark, "state", label, {}, alert.firing ? Ink::no : Ink::muted);
}

}  // namespace

void addAlerts(Figure& figure, const shop::World& world, const Rect& area) {
    const std::string rule = ruleText(world.alerting);
    const std::vector<AlertInput> inputs = alertInputs(world);
    const double pitch =
        (area.height - cardTitleHeight - 4) / static_cast<double>(inputs.size() + 1);
    const double textSize = area.width > 330 ? size::body : size::small;
    Mark& mark = addMark(figure, "rule", Role::note, Layer::nodes, {}, rule + '.');
    addCard(mark, area, rule);
    double y = area.y + cardTitleHeight + pitch / 2;
    for (std::size_t i = 0; i < inputs.size(); ++i, y += pitch) {
        const AlertInput& input = inputs[i];
        mark.label("window-" + std::to_string(i), input.window, {area.x + alertPadding, y},
                   textSize, Weight::regular, Ink::muted, Anchor::start);
        mark.label("value-" + std::to_string(i), input.value, {area.right() - alertPadding, y},
                   textSize, input.isAbove ? Weight::semibold : Weight::regular,
                   input.isAbove ? Ink::no : Ink::text, Anchor::end);
        mark.description += ' ' + input.window + ": " + input.value + '.';
    }
    // A threshold alert never opens a ticket.
    const bool hasTickets = world.alerting.rule == shop::AlertRule::burnRate;
    const Point offset{hasTickets ? 56.0 : 0.0, 0};
    addAlertState(figure, "page", "Page", world.alerts.page, Point{area.center().x, y} - offset);
    if (hasTickets)
        addAlertState(figure, "ticket", "Ticket", world.alerts.ticket,
                      Point{area.center().x, y} + offset);
}

void addBudget(Figure& figure, const shop::World& world, const Rect& area) {
    const double left = shop::budgetLeft(world.tally, world.cluster.now, world.alerting) / 1e6;
    const Phrase label = revealing("budget", text::percent(left), "?") + " left";
    const std::string objective = text::percent(world.alerting.objective / 1e6, 4);
    Mark& mark = addMark(figure, "budget", Role::note, Layer::nodes, {},
                         "The error budget has " + label + '.');
    addCard(mark, area,
            area.width > 360 ? "30-day error budget for a " + objective + " SLO" : "Error budget");
    mark.label("left", label, {area.right() - alertPadding, area.y + cardTitleHeight / 2 + 2},
               size::label, Weight::bold, Ink::text, Anchor::end);
    Rect bar{area.x + alertPadding, area.y + cardTitleHeight + 3, area.width - 2 * alertPadding,
             area.height - cardTitleHeight - 3 - alertPadding};
    mark.add("unknown", Box{bar, 3}, stroked(Ink::muted, 1, Dash::dashed)).standsInFor = "budget";
    mark.add("spent", Box{bar, 3}, outlined(Ink::no.soft(), Ink::no, 1)).reveals = "budget";
    bar.width *= left;
    if (left > 0) mark.add("bar", Box{bar, 3}, outlined(Ink::yes, Ink::yes, 1)).reveals = "budget";
}

void addScore(Figure& figure, const shop::World& world, const Rect& area) {
    const shop::Score& score = world.score;
    Mark& mark = addMark(figure, "score", Role::note, Layer::nodes, {}, "Alert test results:");
    addCard(mark, area, "Test on ten simulated days");
    const double y = area.center().y + 4;
    double x = area.x + area.width / 6;
    const auto add = [&](const char* fact, const std::string& value, const std::string& label,
                         bool isBad) {
        const Phrase shown = score.incidents == 0 ? "–" : revealing(fact, value, "?");
        mark.label(fact, shown, {x, y}, size::title, Weight::bold, isBad ? Ink::no : Ink::text);
        mark.label(std::string(fact) + "-label", label, {x, y + 19}, size::small, Weight::regular,
                   Ink::muted);
        mark.description += " " + shown + (' ' + label + '.');
        x += area.width / 3;
    };
    add("score.found", fmt::format("{} of {}", score.found, score.incidents), "incidents detected",
        score.found < score.incidents);
    add("score.false", std::to_string(score.falsePages), "false alarms", score.falsePages > 0);
    add("score.delay", score.found == 0 ? "–" : delayText(score.delay), "detection time", false);
}

}  // namespace lockstep::figures::observe
