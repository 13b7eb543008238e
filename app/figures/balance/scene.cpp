// SPDX-License-Identifier: GPL-3.0-or-later
// What happened in the step, read off its events and, for what is still on its way back, off the
// steps just before.
#include "figures/balance/scene.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "balance/events.h"
#include "balance/health.h"
#include "balance/topic.h"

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
    if (gone.empty()) return;
    std::set<std::uint32_t> ended;
    for (const Gone& one : gone)
        ended.insert(one.request);
    std::set<std::uint32_t> later;
    for (core::Slot slot = 0; slot < world.requests.size(); ++slot)
        if (ended.contains(world.requests[slot].number)) later.insert(world.requests[slot].number);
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
    : StepOf(moment),
      time(moment.time.count()),
      travel(travelIn(after)),
      panics(core::inPanic(after)) {
    const auto read = [&](const Events& stepEvents, drawing::Time when) {
        for (const Event& event : stepEvents) {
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
            [&](Step step, const AnyWorld&, const AnyWorld&, const Events& stepEvents) {
                read(stepEvents, moment.history->timeAt(step).count());
            });
    }
    isOverridden =
        moment.history && moment.step > 0 &&
        moment.history->actionAt(moment.step).verb == topicAction(core::BalanceVerb::decide).verb;
    read(events, time);
    findWentOn(after, gone);
    for (const Event& event : events) {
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

Rect Scene::tileOf(ServerId id) const {
    const std::size_t row = id.index / across;
    const std::size_t column = id.index % across;
    return {servers.x + tileWide * static_cast<double>(column),
            servers.y + tile * static_cast<double>(row), tileWide - 2, tile - 2};
}

Point Scene::centerOf(ServerId id) const {
    if (!hasRows()) return tileOf(id).center();
    return {servers.x + serverRadius, servers.y + rowHeight * (id.index + 0.5)};
}

Flight Scene::routeTo(ServerId id) const {
    // A straight line would cross the labels of other tiles, so it ends at the gap below the row.
    if (!hasRows() && !hasCells())
        return routeBetween(balancer, {{servers.x - 4, tileOf(id).bottom() + 1}, 0, {}});
    return routeBetween(balancer, {centerOf(id), serverRadius, {}});
}

Point pointAtX(const Flight& route, double x) {
    const double share = (x - route.from.x) / std::max(1.0, route.to.x - route.from.x);
    return between(route.from, route.to, std::clamp(share, 0.0, 1.0));
}

Phrase conditionOf(const core::World& world, ServerId id) {
    const core::Server& server = world.server(id);
    if (!world.up(id)) return revealing("state.SERVER", "crashed");
    if (server.hangs) return revealing("state.SERVER", "hung");
    if (const auto slow = world.cluster.machine(id).slow; slow > 1)
        return revealing("mean.SERVER", "slow ×" + std::to_string(slow));
    if (server.speed > 1) return revealing("speed.SERVER", "fast ×" + std::to_string(server.speed));
    if (server.weight == 1) return {};
    return revealing("weight.SERVER", "weight " + std::to_string(server.weight));
}

std::string exclusionOf(const core::World& world, ServerId id) {
    const core::Server& server = world.server(id);
    if (server.down) return "removed";
    if (server.checkedDown) return "failed checks";
    if (server.ejected) return "ejected";
    return core::healthy(world, id) ? "" : "marked down";
}

Phrase describe(const core::World& world, ServerId id) {
    const core::Server& server = world.server(id);
    Phrase sentence = "Server " + world.setup->label(id) + '.';
    if (const Phrase condition = conditionOf(world, id); !condition.empty())
        sentence += revealing(condition.spoilers.front().fact, " State: " + condition.text + '.');
    if (const std::string exclusion = exclusionOf(world, id); !exclusion.empty())
        sentence += revealing("health.SERVER", " Health: " + exclusion + '.');
    return sentence +
           revealing("active.SERVER", ' ' + text::count(server.conns, "open request") + '.') +
           revealing("queue.SERVER", fmt::format(" {} waiting.", server.waiting)) +
           revealing("picks.SERVER",
                     fmt::format(" Received {}: {} finished, {} failed, {} dropped.", server.picks,
                                 server.finished, server.failed, server.dropped));
}

}  // namespace lockstep::figures::balance
