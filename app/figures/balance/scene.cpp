// SPDX-License-Identifier: GPL-3.0-or-later
// What happened in the step, read off its events and, for what is still on its way back, off the
// steps just before.
#include "figures/balance/scene.h"

#include <algorithm>
#include <set>

#include "balance/events.h"
#include "balance/health.h"

namespace lockstep::figures::balance {
namespace {

// Nothing further back is drawn.
constexpr Step mostSteps = 40;

ServerId serverIn(const Event& event) {
    return {static_cast<std::uint16_t>(event.fields[1].value)};
}

std::optional<Pick> pickIn(const core::World& world, const Event& event) {
    if (event.kind != &core::events.picked) return std::nullopt;
    const auto client = static_cast<Symbol>(event.fields[3].value);
    return Pick{static_cast<std::uint32_t>(event.fields[0].value), serverIn(event),
                std::string(world.setup->symbols.text(client))};
}

std::optional<Gone> goneIn(const Event& event, drawing::Time when) {
    const auto gone = [&](Fate fate) {
        return Gone{static_cast<std::uint32_t>(event.fields[0].value),
                    fate == Fate::rejected ? ServerId{} : serverIn(event), fate, when};
    };
    if (event.kind == &core::events.finished) return gone(Fate::done);
    if (event.kind == &core::events.failed || event.kind == &core::events.gaveUp)
        return gone(Fate::failed);
    if (event.kind == &core::events.dropped) return gone(Fate::dropped);
    if (event.kind == &core::events.rejected) return gone(Fate::rejected);
    return std::nullopt;
}

// A failure after which a request went on to another server is not its end.
void findWentOn(const core::World& world, std::vector<Gone>& gone) {
    std::set<std::uint32_t> later;
    for (core::Slot slot = 0; slot < world.requests.size(); ++slot)
        later.insert(world.requests[slot].number);
    for (auto one = gone.rbegin(); one != gone.rend(); ++one) {
        if (!later.insert(one->request).second) one->fate = Fate::wentOn;
    }
}

// A quarter of what a request takes, so that one can follow it.
drawing::Time travelIn(const core::World& world) {
    if (!world.settings.service) return 0;
    const DurationRange& range = *world.settings.service;
    return (range.low + range.high).count() / 8;
}

}  // namespace

Scene::Scene(const Moment& moment)
    : before(moment.before ? moment.before->as<core::World>() : moment.after->as<core::World>()),
      after(moment.after->as<core::World>()),
      time(moment.time.count()),
      travel(travelIn(after)),
      panics(core::inPanic(after)),
      names(*after.setup) {
    const auto read = [&](const Events& events, drawing::Time when) {
        for (const Event& event : events) {
            if (const auto one = goneIn(event, when)) gone.push_back(*one);
        }
    };
    // With many servers only this step is drawn: less, and as fast as ever.
    const bool looksBack = moment.history && travel > 0 && size() <= 24 && moment.step > 0;
    Step first = moment.step;
    while (looksBack && first > 1 && moment.step - first < mostSteps &&
           moment.history->timeAt(first - 1).count() > time - travel) {
        --first;
    }
    if (looksBack && first < moment.step) {
        moment.history->visitSteps(
            first, moment.step - 1,
            [&](Step step, const AnyWorld&, const AnyWorld&, const Events& events) {
                read(events, moment.history->timeAt(step).count());
            });
    }
    if (moment.events) read(*moment.events, time);
    findWentOn(after, gone);
    if (!moment.events) return;
    for (const Event& event : *moment.events) {
        if (auto pick = pickIn(after, event)) picks.push_back(std::move(*pick));
    }
}

bool Scene::isPicked(ServerId id) const {
    return std::any_of(picks.begin(), picks.end(),
                       [&](const Pick& pick) { return pick.server == id; });
}

const core::Score* Scene::score(ServerId id) const {
    if (picks.empty() || !after.scores.value) return nullptr;
    for (const core::Score& one : *after.scores)
        if (one.server == id.index) return &one;
    return nullptr;
}

bool Scene::usable(const core::World& world, ServerId id) const {
    const bool all = &world == &after ? panics : core::inPanic(world);
    return !world.server(id).down && (all || core::healthy(world, id));
}

double Scene::middle(ServerId id) const {
    return servers.y + lane * (static_cast<double>(id.index) + 0.5);
}

Rect Scene::tileOf(ServerId id) const {
    const std::size_t row = id.index / across;
    const std::size_t column = id.index % across;
    return {servers.x + tileWide * static_cast<double>(column),
            servers.y + tile * static_cast<double>(row), tileWide - 2, tile - 2};
}

Rect Scene::boxOf(ServerId id) const {
    if (lane == 0) return tileOf(id);
    const double height = std::min(std::max(50.0, lane * 0.56), lane - 4);
    return {columns.box, middle(id) - height / 2, columns.boxWidth, height};
}

Point Scene::entry(ServerId id) const {
    if (lane == 0) return {tileOf(id).x - 2, tileOf(id).center().y};
    return {columns.score - 2, middle(id)};
}

std::string policyName(core::Policy policy) {
    switch (policy) {
        case core::Policy::random: return "random";
        case core::Policy::roundRobin: return "round robin";
        case core::Policy::weightedRoundRobin: return "weighted round robin";
        case core::Policy::smoothWeightedRoundRobin: return "smooth weighted round robin";
        case core::Policy::dynamicWeightedRoundRobin: return "dynamic weighted round robin";
        case core::Policy::leastConnections: return "least connections";
        case core::Policy::weightedLeastConnections: return "weighted least connections";
        case core::Policy::twoChoices: return "two choices";
        case core::Policy::ewma: return "peak EWMA";
        case core::Policy::sourceHash: return "source hash";
        case core::Policy::ringHash: return "ring hash";
        case core::Policy::boundedHash: return "bounded-load hash";
        case core::Policy::maglev: return "Maglev";
    }
    return {};
}

// What is the matter with a server, or how it differs from others; empty if nothing.
std::string stateWord(const core::World& world, ServerId id) {
    const core::Server& server = world.server(id);
    if (!world.up(id)) return "crashed";
    if (server.hangs) return "hangs";
    if (server.down) return "taken out";
    if (server.checkedDown) return "checks fail";
    if (server.ejected) return "ejected";
    if (!core::healthy(world, id)) return "failed";
    const auto slow = world.cluster.machine(id).slow;
    if (slow > 1) return "slow ×" + std::to_string(slow);
    const std::int64_t warmth = core::warmth(world, id);
    if (warmth < 1000) return "warm " + std::to_string(warmth / 10) + " %";
    const std::string speed = "×" + std::to_string(server.speed);
    if (server.weight == 1) return server.speed == 1 ? "" : "fast " + speed;
    const bool lessened = server.effectiveWeight != server.weight;
    const std::string weight = "weight " +
                               (lessened ? std::to_string(server.effectiveWeight) + " of " : "") +
                               std::to_string(server.weight);
    return server.speed == 1 ? weight : weight + " · " + speed;
}

std::string describe(const core::World& world, ServerId id) {
    const core::Server& server = world.server(id);
    const std::string state = stateWord(world, id);
    std::string text = world.setup->name(id) + (state.empty() ? "" : ", " + state) + ": " +
                       std::to_string(server.conns) + " open";
    if (server.waiting > 0) text += ", " + std::to_string(server.waiting) + " of them waiting";
    text += "; picked " + text::count(server.picks, "time") + ", " +
            percentOf(server.picks, world.picked) + " of all";
    text += "; " + std::to_string(server.finished) + " done, " + std::to_string(server.failed) +
            " failed, " + std::to_string(server.dropped) + " dropped";
    return text + '.';
}

// Three digits are enough to see.
std::string shortDuration(Duration duration) {
    const double ms = static_cast<double>(duration.count()) / 1000;
    if (ms >= 10'000) return text::decimal(ms / 1000, 1) + " s";
    if (ms >= 1000) return text::decimal(ms / 1000, 2) + " s";
    return text::decimal(ms, ms >= 100 ? 0 : 1) + " ms";
}

}  // namespace lockstep::figures::balance
