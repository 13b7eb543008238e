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

void addAlert(Figure& figure, const std::string& name, const shop::Alert& alert, Point at,
              const char* sign) {
    Mark& mark = addMark(figure, "alert/" + name, Role::note, at,
                         "The " + name + (alert.firing ? " fires." : " is quiet."));
    const Ink ink = alert.firing ? Ink::no : Ink::follower;
    mark.add("light", Circle{{7, 0}, 6},
             alert.firing ? filled(ink) : outlined(Ink::panel, ink, 1.5));
    if (alert.firing) mark.label("sign", sign, {7, 0}, size::small, Weight::bold, ink.on());
    mark.write("name", name + (alert.firing ? " fires" : " is quiet"), {20, 4}, size::label,
               alert.firing ? Weight::bold : Weight::regular, Ink::text);
}

}  // namespace

// A bar for each bucket, and where the percentile lies: in truth, and as the buckets show it.
double addLatencies(Figure& figure, const shop::World& world, const Rect& area, double pitch) {
    const shop::Histogram& shown = world.services[0].shown;
    Mark& head = addMark(figure, "metrics", Role::decoration, area.corner());
    head.add(heading("title", "LATENCY HISTOGRAM", {0, 12}));
    std::uint64_t most = 1;
    for (const auto& bucket : shown.buckets())
        most = std::max(most, bucket.count);
    const double left = 62;
    const double width = area.width - left - 34;
    const double thick = pitch - 6;
    double y = area.y + 13.5 + pitch / 2;
    for (const auto& bucket : shown.buckets()) {
        const std::string bound = boundText(bucket.bound);
        const std::string count = std::to_string(bucket.count);
        Mark& mark = addMark(figure, "bucket/" + bound, Role::note, {area.x, y},
                             count + " requests took " + bound + '.');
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
    Mark& mark = addMark(figure, "p95", Role::note, {area.x, y},
                         "Of the front, " + truth + ". It is " + guess + '.');
    const double letters = area.width > 300 ? size::heading : size::label;
    mark.write("p95", truth, {0, 14}, letters, Weight::semibold, Ink::text);
    mark.write("shown", guess, {area.width, 14}, letters, Weight::semibold, Ink::accent,
               Anchor::end);
    return y + 28;
}

void addAlerts(Figure& figure, const shop::World& world, const Rect& area) {
    double y = area.y;
    const double left =
        shop::budgetLeft(world.tally, world.cluster.now, world.alerting) / 1'000'000.0;
    Mark& budget = addMark(figure, "budget", Role::note, {area.x, y},
                           percentOf(left, 1) + " of the error budget is left.");
    budget.write("name", "Error budget", {0, 11}, size::label, Weight::medium, Ink::text);
    budget.write("left", percentOf(left, 1), {area.width, 11}, size::label, Weight::semibold,
                 Ink::text, Anchor::end);
    budget.add("room", Box{{0, 17, area.width, 7}, 3}, outlined(Ink::no.soft(), Ink::line, 1));
    if (left > 0) budget.add("bar", Box{{0, 17, area.width * left, 7}, 3}, filled(Ink::yes));
    y += 42;
    addAlert(figure, "page", world.alerts.page, {area.x, y}, "!");
    const bool isWide = area.width > 215;
    const Point beside = isWide ? Point{area.width / 2, 0} : Point{0, 21};
    addAlert(figure, "ticket", world.alerts.ticket, Point{area.x, y} + beside, "!");
}

void addRule(Figure& figure, const shop::World& world, Point at) {
    const shop::AlertSettings& alert = world.alerting;
    const std::string rule = alert.rule == shop::AlertRule::burnRate
                                 ? "Page on a high burn rate"
                                 : "Page when over " + text::decimal(alert.threshold / 1e4, 4) +
                                       "% fail in " + windowText(alert.window);
    addMark(figure, "rule", Role::note, at, rule + '.')
        .write("rule", rule, {0, 14}, size::heading, Weight::semibold, Ink::text);
}

void addScore(Figure& figure, const shop::World& world, const Rect& area) {
    const shop::Score& score = world.score;
    Mark& mark = addMark(figure, "score", Role::note, area.corner(), "Alert test results:");
    mark.add(heading("title", "ALERT TEST OVER TEN DAYS", {0, 9}));
    double x = 0;
    const auto add = [&](const std::string& value, const std::string& words, bool isBad) {
        const std::string shown = score.incidents == 0 ? "–" : value;
        mark.write(words + "/value", shown, {x, 38}, size::title, Weight::bold,
                   isBad ? Ink::no : Ink::text);
        mark.write(words, words, {x, 55}, size::small, Weight::regular, Ink::muted);
        mark.description += ' ' + shown + ' ' + words + ',';
        x += area.width / 3;
    };
    add(std::to_string(score.found) + " of " + std::to_string(score.incidents), "incidents found",
        score.found < score.incidents);
    add(std::to_string(score.falsePages), "false alarms", score.falsePages > 0);
    add(score.found == 0 ? "–" : delayText(score.delay), "detection time", false);
    mark.description.text.back() = '.';
}

}  // namespace lockstep::figures::observe
