// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/observe/scene.h"

namespace lockstep::figures::observe {
namespace {

std::string boundText(Duration bound) {
    return bound == shop::Histogram::anyTime ? "more" : "≤ " + toText(bound);
}

std::string windowText(Duration window) {
    using std::chrono::minutes;
    return window % minutes(1) == Duration::zero() ? std::to_string(window / minutes(1)) + " min"
                                                   : toText(window);
}

std::string delayText(Duration delay) {
    using std::chrono::minutes;
    return delay < minutes(2) ? shortTime(delay) : windowText(std::chrono::round<minutes>(delay));
}

void addAlert(Figure& figure, const std::string& name, const shop::Alert& alert, Point at) {
    Mark& mark = addMark(figure, {"alert", name}, Role::note, at,
                         "The " + name + (alert.firing ? " fires." : " is quiet."));
    const Ink ink = alert.firing ? Ink::no : Ink::follower;
    mark.add("light", Circle{{7, 0}, 6},
             alert.firing ? filled(ink) : outlined(Ink::panel, ink, 1.5));
    if (alert.firing) mark.label("sign", "!", {7, 0}, size::small, Weight::bold, ink.on());
    mark.write("name", name + (alert.firing ? " fires" : " is quiet"), {20, 4}, size::label,
               alert.firing ? Weight::bold : Weight::regular, Ink::text);
}

std::string ruleText(const shop::AlertSettings& alert) {
    if (alert.rule == shop::AlertRule::burnRate) return "Page on a high burn rate";
    return "Page when over " + text::percent(alert.threshold / 1e6, 4) + " fail in " +
           windowText(alert.window);
}

}  // namespace

// A bar for each bucket, and where the percentile lies: in truth, and as the buckets show it.
void addHistogram(Figure& figure, const shop::World& world, const Rect& area) {
    const shop::Histogram& shown = world.services[0].shown;
    Mark& head = addMark(figure, "metrics", Role::decoration, area.corner());
    head.add(heading("title", "LATENCY HISTOGRAM", {0, 12}));
    std::uint64_t most = 1;
    for (const auto& bucket : shown.buckets())
        most = std::max(most, bucket.count);
    const double left = 62;
    const double width = area.width - left - 34;
    const double pitch =
        std::min(32.0, (area.height - 46) / static_cast<double>(shown.buckets().size()));
    const double thick = pitch - 6;
    double y = area.y + 13.5 + pitch / 2;
    for (const auto& bucket : shown.buckets()) {
        const std::string bound = boundText(bucket.bound);
        const std::string count = std::to_string(bucket.count);
        Mark& mark = addMark(figure, {"bucket", bucket.bound.count()}, Role::note, {area.x, y},
                             text::count(bucket.count, "request") + " took " + bound + '.');
        mark.write("bound", bound, {left - 8, 11}, size::small, Weight::regular, Ink::text,
                   Anchor::end);
        mark.add("room", Box{{left, 7.5 - thick / 2, width, thick}, 3}, stroked(Ink::line, 1));
        const double length = width * static_cast<double>(bucket.count) / static_cast<double>(most);
        if (bucket.count > 0)
            mark.add("bar", Box{{left, 7.5 - thick / 2, length, thick}, 3}, filled(Ink::follower));
        mark.write("count", count, {left + width + 6, 11.5}, size::small, Weight::medium,
                   Ink::text);
        y += pitch;
    }
    const auto guessed = shown.quantile(95);
    const auto known = world.services[0].sorted.percentile(95);
    const std::string truth = "p95: " + (known ? shortTime(*known) : "–");
    const std::string guess = "shown as " + (guessed ? shortTime(*guessed) : "–");
    constexpr std::string_view estimate = "SERVER.shown.PERCENTILE";
    Mark& mark =
        addMark(figure, "p95", Role::note, {area.x, y},
                "Front service " + truth + '.' + revealing(estimate, " It is " + guess + '.'));
    const double letters = area.width > 300 ? size::heading : size::label;
    mark.write("p95", truth, {0, 12}, letters, Weight::semibold, Ink::text);
    mark.write("shown", guess, {area.width, 12}, letters, Weight::semibold, Ink::accent,
               Anchor::end)
        .reveals = estimate;
}

void addAlerts(Figure& figure, const shop::World& world, const Rect& area) {
    const std::string rule = ruleText(world.alerting);
    const double fitting = area.width / textWidth(rule, 1, Weight::semibold);
    addMark(figure, "rule", Role::note, area.corner(), rule + '.')
        .write("rule", rule, {0, 13}, std::clamp(fitting, size::small, size::body),
               Weight::semibold, Ink::text);
    const double y = area.y + 26;
    const double left =
        shop::budgetLeft(world.tally, world.cluster.now, world.alerting) / 1'000'000.0;
    Mark& budget = addMark(figure, "budget", Role::note, {area.x, y},
                           percentOf(left, 1) + " of the error budget is left.");
    budget.write("name", "Error budget", {0, 11}, size::label, Weight::medium, Ink::text);
    budget.write("left", percentOf(left, 1), {area.width, 11}, size::label, Weight::semibold,
                 Ink::text, Anchor::end);
    budget.add("room", Box{{0, 17, area.width, 7}, 3}, outlined(Ink::no.soft(), Ink::line, 1));
    if (left > 0) budget.add("bar", Box{{0, 17, area.width * left, 7}, 3}, filled(Ink::yes));
    addAlert(figure, "page", world.alerts.page, {area.x, y + 42});
    addAlert(figure, "ticket", world.alerts.ticket, {area.center().x, y + 42});
}

void addScore(Figure& figure, const shop::World& world, const Rect& area) {
    const shop::Score& score = world.score;
    Mark& mark = addMark(figure, "score", Role::note, area.corner());
    mark.add(heading("title", "ALERT TEST OVER TEN DAYS", {0, 9}));
    std::vector<std::string> results;
    const auto add = [&](const std::string& value, const std::string& label, bool isBad) {
        const std::string shown = score.incidents == 0 ? "–" : value;
        const std::string index = std::to_string(results.size());
        const double x = area.width / 3 * static_cast<double>(results.size());
        mark.write("value-" + index, shown, {x, 38}, size::title, Weight::bold,
                   isBad ? Ink::no : Ink::text);
        mark.write("label-" + index, label, {x, 55}, size::small, Weight::regular, Ink::muted);
        results.push_back(shown + ' ' + label);
    };
    add(std::to_string(score.found) + " of " + std::to_string(score.incidents), "incidents found",
        score.found < score.incidents);
    add(std::to_string(score.falsePages), "false alarms", score.falsePages > 0);
    add(score.found == 0 ? "–" : delayText(score.delay), "detection time", false);
    mark.description = "Alert test results: " + text::join(results, ", ") + '.';
}

}  // namespace lockstep::figures::observe
