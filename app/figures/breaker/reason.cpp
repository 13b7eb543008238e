// SPDX-License-Identifier: GPL-3.0-or-later
// The card that explains a breaker's state: what it has counted, the outcomes in its window, and
// the rule that decides what happens next.
#include <fmt/format.h>

#include <algorithm>

#include "figures/breaker/scene.h"
#include "figures/kit/count.h"
#include "figures/kit/graph.h"
#include "kernel/label.h"

namespace lockstep::figures::breaker {
namespace {

constexpr double cardPadding = 10;

struct Reason {
    Phrase title;
    Phrase rule;
};

std::string percentText(std::int64_t partsPerMillion) {
    return text::decimal(static_cast<double>(partsPerMillion) / 1e4, 1) + '%';
}

Phrase evidenceOf(const Scene& scene) {
    const core::Rules& rules = scene.after.rules;
    const core::Breaker& breaker = scene.breaker();
    const auto counted = [](std::string_view fact, std::string count) {
        return revealing(fact, std::move(count), "Recent calls");
    };
    if (rules.trip == core::Trip::consecutive) {
        const std::uint32_t failures = breaker.failuresInARow;
        // A script can also open a breaker that has never sent a probe.
        const bool hasProbed = breaker.period > 1 || !scene.after.setup->scenario.givens.empty();
        if (breaker.state == State::open && failures < rules.amount && hasProbed) {
            if (failures > 0) return "A probe failed";
            return rules.halfOpenWait ? "The probes did not finish in time"
                                      : "Opened without a failure";
        }
        return counted("failures", text::count(failures, "failure") + " in a row");
    }
    const core::Tally tally = scene.tally();
    if (tally.calls == 0) return counted("failures", "No recent calls");
    const bool isSlow = tally.slow > tally.failures && !core::tooManyFail(tally, rules);
    const std::uint32_t bad = isSlow ? tally.slow : tally.failures;
    return counted(isSlow ? "slow-rate" : "failures",
                   fmt::format("{} of {} {} ({})", bad, text::count(tally.calls, "call"),
                               isSlow ? "slow" : "failed",
                               percentText(std::int64_t{bad} * 1'000'000 / tally.calls)));
}

std::string tripRule(const core::Rules& rules) {
    if (rules.trip == core::Trip::consecutive)
        return rules.amount == 1 ? "Opens after 1 failure."
                                 : fmt::format("Opens after {} failures in a row.", rules.amount);
    const std::string slow =
        rules.slowRate < 1'000'000 ? " or " + percentText(rules.slowRate) + " are slow" : "";
    return fmt::format("Opens if {} fail{} (minimum {}).", percentText(rules.failureRate), slow,
                       text::count(core::callsNeeded(rules), "call"));
}

std::string probeRule(const core::Rules& rules) {
    const std::uint32_t needed = core::probesNeeded(rules);
    if (needed == 1) return "Closes if a probe succeeds.";
    if (rules.trip == core::Trip::consecutive)
        return fmt::format("Closes if {} probes succeed.", needed);
    return fmt::format("Closes if under {} of {} probes fail.", percentText(rules.failureRate),
                       needed);
}

std::string waitRule(const Scene& scene) {
    const core::Breaker& breaker = scene.breaker();
    if (breaker.openedAt == core::never) return "The opening time was not recorded.";
    const lockstep::Time end = core::waitEnds(breaker, scene.after.rules);
    if (scene.after.cluster.now >= end) return "The wait is over, but no call has arrived.";
    return fmt::format("Rejects all calls for {}.", shortTime(end - breaker.openedAt));
}

Reason reasonOf(const Scene& scene) {
    const core::World& world = scene.after;
    if (scene.throttles()) {
        const auto counts = scene.throttleCounts();
        return {
            revealing("refusal",
                      "Rejects " + percentText(scene.refusalChance()) + " of calls at random",
                      "Rejects some calls at random"),
            fmt::format("Recent requests: {1}. Accepted: {0}.", counts.accepts, counts.requests)};
    }
    switch (scene.breaker().state) {
        case State::closed:
            return {evidenceOf(scene), revealing("dial.trip", tripRule(world.rules))};
        case State::open: return {evidenceOf(scene), revealing("until", waitRule(scene))};
        case State::halfOpen:
            return {revealing("probes",
                              fmt::format("{} sent, {} allowed",
                                          text::count(scene.breaker().probesLetThrough, "probe"),
                                          world.rules.probes),
                              "Testing for recovery"),
                    revealing("dial.trip", probeRule(world.rules))};
        case State::forcedOpen: return {"Forced open", "Rejects all calls until it is reset."};
        case State::disabled: return {"Disabled manually", "Lets all calls through."};
    }
    return {};
}

// The newest outcomes that fit, oldest first, and dashed slots for the rest of the window.
void addOutcomes(Figure& figure, const Scene& scene, const Rect& row) {
    const core::Rules rules = scene.rules();
    const State state = scene.breaker().state;
    std::vector<Sign> signs;
    scene.breaker().window.visit(rules, scene.after.cluster.now,
                                 [&](const core::Outcome& one) { signs.push_back(signOf(one)); });
    std::size_t slots = signs.size();
    if (state == State::halfOpen) {
        slots = std::max<std::size_t>(slots, scene.after.rules.probes);
    } else if (state == State::closed && rules.trip != core::Trip::timeWindow) {
        slots = std::max(slots, static_cast<std::size_t>(rules.amount));
    }
    Count count{row, signs.size(), {14.5, 24}, {24, 24}, CountAlign::left, slots};
    // If they do not all fit, the oldest ones are piled up on the left.
    const std::size_t shown = CountGrid(count).shown();
    const bool overflows = shown < signs.size();
    if (overflows) count.align = CountAlign::right;
    const CountGrid grid(count);
    if (overflows) grid.addRest(figure, {"outcome", "earlier"}, "state");
    for (std::size_t i = 0; i < grid.places(); ++i) {
        const Point center = grid.center(overflows ? shown - 1 - i : i);
        const double radius = 0.42 * grid.cell().width;
        if (i >= shown) {
            Mark& slot = addMark(figure, {"slot", i}, Role::decoration, center);
            slot.reveals = "state";
            slot.add("slot", Circle{{}, radius}, stroked(Ink::line, 1.4, Dash::dashed));
            continue;
        }
        // Numbered among all calls that ended, so that an outcome slides along as it ages.
        const Sign sign = signs[signs.size() - shown + i];
        Mark& mark =
            addMark(figure, {"outcome", scene.after.ended + 1 + i - shown}, Role::entry, center,
                    sign == Sign::bad    ? "A call failed."
                    : sign == Sign::slow ? "A call was slow."
                                         : "A call succeeded.");
        mark.reveals = "state";
        addSign(mark, sign, {}, radius);
    }
}

}  // namespace

void addReason(Figure& figure, const Scene& scene, const Rect& area) {
    const Reason reason = reasonOf(scene);
    const core::World& world = scene.after;
    const core::Breaker& breaker = scene.breaker();
    const Phrase title =
        (scene.many()
             ? "Breaker for " + labelNames(core::nameOf(world, world.shown), *world.setup) + ": "
             : "") +
        reason.title;
    Mark& mark =
        addMark(figure, "reason", Role::note, Layer::nodes, {}, title + ". " + reason.rule);
    mark.reveals = "state";
    addCard(mark, area, title);
    if (!scene.throttles()) mark.parts.front().style.stroke = inkOf(breaker.state);
    mark.label("rule", reason.rule, {area.x + cardPadding, area.bottom() - 13}, size::small,
               Weight::medium, Ink::muted, Anchor::start);
    Rect row{area.x + cardPadding, area.y + cardTitleHeight + 2, area.width - 2 * cardPadding, 24};
    if (scene.throttles()) {
        addMeter(mark, {scene.refusalChance() / 1e6, Ink::candidate},
                 {row.x, row.y + 6, row.width, 12}, "refusal");
        return;
    }
    if (breaker.state == State::open && breaker.openedAt != core::never) {
        constexpr double timerRadius = 12;
        addTimerRing(mark, "wait", {row.right() - timerRadius - 2, row.center().y}, timerRadius,
                     {breaker.openedAt.count(), core::waitEnds(breaker, world.rules).count()},
                     Ink::no);
        mark.label("wait-text", "wait", {row.right() - 2 * timerRadius - 8, row.center().y},
                   size::small, Weight::medium, Ink::muted, Anchor::end);
        row.width -= 2 * timerRadius + 38;
    }
    addOutcomes(figure, scene, row);
}

std::string reasonTitle(const Scene& scene) { return reasonOf(scene).title.text; }

}  // namespace lockstep::figures::breaker
