// SPDX-License-Identifier: GPL-3.0-or-later
// What the breaker goes by. The window as a ring of outcomes: by count each has a place, and the
// newest takes the oldest's; by time each travels around as it grows old, and leaves where it came
// in. Or, with adaptive throttling, the calls asked for and accepted lately.
#include <algorithm>
#include <vector>

#include "figures/breaker/scene.h"

namespace lockstep::figures::breaker {
namespace {

constexpr std::size_t mostSlots = 100;

struct Ring {
    Point middle;
    double radius = 0;
    double dot = 0;
    std::size_t slots = 0;
    bool byTime = false;
};

std::vector<core::Outcome> outcomesOf(const Scene& scene) {
    std::vector<core::Outcome> outcomes;
    scene.breaker().window.visit(scene.rules(), scene.after.cluster.now,
                                 [&](const core::Outcome& one) { outcomes.push_back(one); });
    if (outcomes.size() > mostSlots)
        outcomes.erase(outcomes.begin(), outcomes.end() - static_cast<std::ptrdiff_t>(mostSlots));
    return outcomes;
}

// How many outcomes would be on the whole ring if they stood all around as they do where they are.
std::size_t slotsByTime(const Scene& scene, const std::vector<core::Outcome>& outcomes) {
    if (outcomes.size() < 2) return 12;
    const auto span = static_cast<double>((outcomes.back().at - outcomes.front().at).count());
    const double share = span / static_cast<double>(scene.after.rules.amount);
    const double most = std::min(static_cast<double>(outcomes.size()) / std::max(share, 1e-3),
                                 static_cast<double>(mostSlots));
    return std::max<std::size_t>(12, static_cast<std::size_t>(most));
}

// By count: while it is open there may be more, of the probes that opened it.
std::size_t placesOf(const Scene& scene) {
    const bool halfOpen = scene.breaker().state == State::halfOpen;
    const std::int64_t places = halfOpen ? scene.rules().amount : scene.after.rules.amount;
    return std::max<std::size_t>(static_cast<std::size_t>(places), scene.tally().calls);
}

Ring ringOf(const Scene& scene, const Rect& area, const std::vector<core::Outcome>& outcomes) {
    const core::Rules rules = scene.rules();
    Ring ring;
    ring.byTime = rules.trip == core::Trip::timeWindow;
    ring.middle = area.center() + Point{0, 8};
    ring.slots = ring.byTime ? slotsByTime(scene, outcomes) : std::min(placesOf(scene), mostSlots);
    const double room = std::min(area.width, area.height - 18) / 2;
    ring.dot = std::clamp(room * 2.3 / static_cast<double>(std::max<std::size_t>(ring.slots, 1)),
                          2.6, std::min(14.0, room * 0.13));
    ring.radius = room - ring.dot - 3;
    return ring;
}

void addSlot(Figure& figure, const Ring& ring, std::size_t slot) {
    Mark& mark =
        addMark(figure, {"slot", slot}, Role::decoration, Layer::links,
                onCircle(ring.middle, ring.radius,
                         360.0 * static_cast<double>(slot) / static_cast<double>(ring.slots)));
    mark.add("slot", Circle{{}, ring.dot}, stroked(Ink::line, 1.4, Dash::dashed));
}

// An outcome's number among all that ended, so that it keeps its place and its mark.
std::uint64_t numberOf(const Scene& scene, std::size_t i, std::size_t count) {
    return scene.after.ended - std::min<std::uint64_t>(scene.after.ended, count - i) + 1;
}

double degreesOf(const Scene& scene, const Ring& ring, const core::Outcome& outcome,
                 std::uint64_t number) {
    if (!ring.byTime)
        return 360.0 * static_cast<double>((number - 1) % ring.slots) /
               static_cast<double>(ring.slots);
    const auto age = static_cast<double>((scene.after.cluster.now - outcome.at).count());
    return 360.0 * age / static_cast<double>(std::max<std::int64_t>(1, scene.after.rules.amount));
}

void addOutcomes(Figure& figure, const Scene& scene, const Ring& ring,
                 const std::vector<core::Outcome>& outcomes) {
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
        const core::Outcome& outcome = outcomes[i];
        const std::uint64_t number = numberOf(scene, i, outcomes.size());
        const Sign sign = signOf(outcome);
        Mark& mark =
            addMark(figure, {"outcome", number}, Role::entry, Layer::nodes,
                    onCircle(ring.middle, ring.radius, degreesOf(scene, ring, outcome, number)),
                    sign == Sign::bad    ? "A call failed."
                    : sign == Sign::slow ? "A call was slow."
                                         : "A call succeeded.");
        mark.lit = i + 1 == outcomes.size() && scene.after.ended > scene.before.ended;
        addSign(mark, sign, {}, ring.dot);
    }
}

// How far the rate is from its threshold, around the words.
void addGauge(Mark& mark, const std::string& key, double radius, double share, double threshold,
              Ink ink, bool counts) {
    mark.add(key + "-ground", Arc{{}, radius, 0, 360}, stroked(Ink::line, 5));
    if (share > 0)
        mark.add(key + "-rate", Arc{{}, radius, 0, 360 * std::min(1.0, share)},
                 stroked(counts ? ink : Ink::muted, 5));
    if (threshold > 1) return;
    mark.add(key + "-threshold",
             segment(onCircle({}, radius - 6, 360 * threshold),
                     onCircle({}, radius + 6, 360 * threshold)),
             stroked(Ink::text, 2.2));
}

struct Told {
    std::string large;
    Phrase of;
    std::string opens;
    double share = 0;
    double threshold = 2;
    bool counts = true;
};

Told tell(const Scene& scene, const core::Tally& tally) {
    const core::Rules& rules = scene.after.rules;
    Told told;
    if (rules.trip == core::Trip::consecutive) {
        const std::uint32_t row = scene.breaker().failuresInARow;
        told.large = std::to_string(row);
        told.of = row == 1 ? "failure in a row" : "failures in a row";
        const bool halfOpen = scene.breaker().state == State::halfOpen;
        const std::int64_t most = halfOpen ? 1 : rules.amount;
        const bool byProbe = scene.breaker().state == State::open && row < most;
        if (!byProbe) told.opens = "opens at " + std::to_string(most);
        told.share = static_cast<double>(row) / static_cast<double>(most);
        told.threshold = 1;
        return told;
    }
    const std::uint32_t needed = scene.breaker().state == State::halfOpen
                                     ? core::probesNeeded(rules)
                                     : core::callsNeeded(rules);
    told.large = percentOf(tally.failures, tally.calls);
    told.of = revealing("failures", std::to_string(tally.failures) + " of " +
                                        std::to_string(tally.calls) + ' ') +
              "failed";
    told.opens = "opens at " + percentOf(rules.failureRate, 1'000'000);
    told.counts = tally.calls >= needed;
    if (!told.counts) told.opens = "counts from " + std::to_string(needed) + " on";
    if (tally.calls > 0) told.share = static_cast<double>(tally.failures) / tally.calls;
    told.threshold = static_cast<double>(rules.failureRate) / 1e6;
    return told;
}

void addRates(Figure& figure, const Scene& scene, const Ring& ring) {
    const core::Rules& rules = scene.after.rules;
    const core::Tally tally = scene.tally();
    const Told told = tell(scene, tally);
    Mark& mark = addMark(figure, "rate", Role::note, ring.middle,
                         told.large + ", " + told.of + revealing("dial.trip", "; " + told.opens));
    const double inner = ring.radius - ring.dot - 9;
    addGauge(mark, "failures", inner, told.share, told.threshold, Ink::no, told.counts);
    const bool slow =
        rules.trip != core::Trip::consecutive && (tally.slow > 0 || rules.slowRate < 1'000'000);
    if (slow)
        addGauge(mark, "slow", inner - 10,
                 tally.calls == 0 ? 0 : static_cast<double>(tally.slow) / tally.calls,
                 static_cast<double>(rules.slowRate) / 1e6, Ink::candidate, told.counts);
    // In a small ring only what matters most finds room.
    const bool small = inner < 66;
    const double y = small ? 0 : slow ? -14 : -6;
    mark.write("large", told.large, {0, y}, small ? 19 : 24, Weight::bold, Ink::text,
               Anchor::middle);
    mark.write("of", told.of, {0, y + 17}, size::small, Weight::medium, Ink::text, Anchor::middle);
    if (small) return;
    mark.write("opens", revealing("dial.trip", told.opens), {0, y + 32}, size::small,
               Weight::regular, Ink::muted, Anchor::middle);
    if (!slow) return;
    const std::string slowCalls =
        std::to_string(tally.slow) + " slow, at " + percentOf(rules.slowRate, 1'000'000);
    mark.write("slow", revealing("slow-rate", slowCalls), {0, y + 47}, size::small, Weight::regular,
               Ink::muted, Anchor::middle);
}

std::string titleOf(const Scene& scene) {
    const core::Rules& rules = scene.after.rules;
    const std::string of =
        scene.many() ? " OF " + core::nameOf(scene.after, scene.after.shown) : std::string();
    const bool byRate = rules.trip != core::Trip::consecutive;
    if (byRate && scene.breaker().state == State::halfOpen) return "THE PROBES" + of;
    switch (rules.trip) {
        case core::Trip::consecutive: return "THE LAST CALLS" + of;
        case core::Trip::countWindow:
            return "THE LAST " + std::to_string(placesOf(scene)) + " CALLS" + of;
        case core::Trip::timeWindow:
            return "THE LAST " + toText(lockstep::Duration(rules.amount)) + of;
    }
    return {};
}

void addWindow(Figure& figure, const Scene& scene, const Rect& area) {
    const std::vector<core::Outcome> outcomes = outcomesOf(scene);
    const Ring ring = ringOf(scene, area, outcomes);
    Mark& head = addMark(figure, {"window", "header"}, Role::decoration, area.corner());
    head.add(heading("title", titleOf(scene), {0, 12}));
    if (ring.byTime) {
        Mark& circle =
            addMark(figure, {"window", "circle"}, Role::decoration, Layer::backdrop, ring.middle);
        circle.add("circle", Circle{{}, ring.radius}, stroked(Ink::line, 1.4, Dash::dashed));
        circle.add("out", segment({0, -ring.radius - 8}, {0, -ring.radius + 8}),
                   stroked(Ink::muted, 1.6));
    } else {
        for (std::size_t slot = 0; slot < ring.slots; ++slot)
            addSlot(figure, ring, slot);
    }
    addOutcomes(figure, scene, ring, outcomes);
    addRates(figure, scene, ring);
}

constexpr double barHeight = 22;
constexpr double throttleHeight = 156;

void addBar(Figure& figure, const ItemId& id, const std::string& title, Point at, double width,
            double share, Ink ink) {
    Mark& mark = addMark(figure, id, Role::note, at, title);
    mark.write("title", title, {0, 12}, size::label, Weight::medium, Ink::text);
    mark.add("ground", Box{{0, 20, width, barHeight}, 5}, outlined(Ink::ground, Ink::line, 1.2));
    if (share > 0)
        mark.add("bar", Box{{0, 20, std::max(3.0, width * share), barHeight}, 5},
                 outlined(ink.soft(), ink, 1.6));
}

auto throttleCounts(const core::World& world) {
    return world.guards[world.shown].throttle.counts(world.cluster.now, world.around.lately);
}

// In parts per million.
std::uint32_t refusalChanceOf(const core::World& world) {
    return core::refusalChance(throttleCounts(world), world.around.throttle.value_or(0));
}

void addRefusal(Figure& figure, const Scene& scene, const Rect& area) {
    const std::uint32_t chance = refusalChanceOf(scene.after);
    const double radius = std::min(area.width, area.height - 24) / 2 - 16;
    Mark& mark = addMark(figure, "rate", Role::note, area.center() + Point{0, 8},
                         percentOf(chance, 1'000'000) + " of calls are refused");
    mark.add("ground", Arc{{}, radius, 0, 360}, stroked(Ink::line, 9));
    if (chance > 0)
        mark.add("chance", Arc{{}, radius, 0, 360.0 * chance / 1e6}, stroked(Ink::candidate, 9));
    mark.write("large", percentOf(chance, 1'000'000), {0, 0}, 28, Weight::bold, Ink::text,
               Anchor::middle);
    mark.write("of", "refused at random", {0, 20}, size::small, Weight::medium, Ink::muted,
               Anchor::middle);
}

void addThrottle(Figure& figure, const Scene& scene, const Rect& area) {
    const core::Surroundings& around = scene.after.around;
    const auto counts = throttleCounts(scene.after);
    const double k = static_cast<double>(around.throttle.value_or(0)) / 1e6;
    const double allowed = k * static_cast<double>(counts.accepts);
    const double most = std::max({1.0, static_cast<double>(counts.requests), allowed});
    const double width = std::min(area.width, 460.0);
    Point at{area.x, area.center().y - throttleHeight / 2};
    Mark& head = addMark(figure, {"throttle", "header"}, Role::decoration, at);
    head.add(heading("title", "ADAPTIVE THROTTLING, THE LAST " + toText(around.lately), {0, 8}));
    at.y += 18;
    addBar(figure, {"throttle", "requests"}, std::to_string(counts.requests) + " requests", at,
           width, static_cast<double>(counts.requests) / most, Ink::request);
    at.y += 52;
    addBar(figure, {"throttle", "accepts"},
           text::decimal(k) + " × " + std::to_string(counts.accepts) + " accepted", at, width,
           allowed / most, Ink::leader);
    Mark& rule = addMark(figure, {"throttle", "rule"}, Role::note, at + Point{0, 64});
    rule.write(
        "rule",
        "Share of calls refused at random: " + percentOf(refusalChanceOf(scene.after), 1'000'000),
        {0, 0}, size::small, Weight::regular, Ink::muted);
    rule.add(code("formula", "max(0, (requests − K × accepts) / (requests + 1))", {0, 17},
                  size::small, Ink::text));
}

}  // namespace

Panel windowPanel(const Scene& scene) {
    return {"window",
            {{Dock::right, {190, 180}, {290, 290}}},
            [scene](Figure& figure, const Rect& area) { addWindow(figure, scene, area); },
            PanelKind::optional};
}

Panel throttlePanel(const Scene& scene) {
    return {"throttle",
            {{Dock::center, {330, throttleHeight}, {540, 290}}},
            [scene](Figure& figure, const Rect& area) { addThrottle(figure, scene, area); }};
}

Panel refusalPanel(const Scene& scene) {
    return {"refusal",
            {{Dock::right, {160, 180}, {290, 290}}},
            [scene](Figure& figure, const Rect& area) { addRefusal(figure, scene, area); },
            PanelKind::optional};
}

}  // namespace lockstep::figures::breaker
