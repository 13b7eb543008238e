// SPDX-License-Identifier: GPL-3.0-or-later
// Marking events by the happened-before relation.
#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "exercises/clocks/lanes.h"

namespace lockstep::exercises::clocks {
namespace {

using protocol::EventId;
using protocol::Relation;

// The items on a path between two events, if the first happened before.
std::vector<std::size_t> pathBetween(const protocol::World& world,
                                     const Lanes& lanes, EventId from,
                                     EventId to) {
    std::vector<std::size_t> path{lanes.itemOf(to)};
    while (to != from && to.number > 0) {
        EventId cause{to.process, to.number - 1};
        for (const protocol::Arrival& arrival : world.event(to).heard) {
            if (to.process != from.process &&
                world.event(arrival.sent).past[from.process.index] >=
                    from.number)
                cause = arrival.sent;
        }
        to = cause;
        if (world.has(to)) path.insert(path.begin(), lanes.itemOf(to));
    }
    return path;
}

// Also returns the next item on the path toward the target.
std::optional<std::size_t> describeRelation(const protocol::World& world,
                                            Lanes& lanes, std::size_t at,
                                            EventId target) {
    std::vector<Item>& items = lanes.sheet.items;
    const EventId event = lanes.events[at];
    const Relation relation = relationOf(world, event, target);
    if (relation == Relation::same) return {};
    if (relation == Relation::concurrent) {
        items[at].reason = text::message(
            "No path of lines and arrows leads from {event} to {target} or "
            "back. Being farther left or right does not order two events.",
            {{"event", items[at].label},
             {"target", items[lanes.itemOf(target)].label}});
        return {};
    }
    const bool isBefore = relation == Relation::before;
    const auto path = isBefore ? pathBetween(world, lanes, event, target)
                               : pathBetween(world, lanes, target, event);
    std::vector<std::string> names;
    for (const std::size_t step : path)
        names.push_back(items[step].label);
    items[at].reason =
        text::message("{first} happened before {last}, along the path {path}.",
                      {{"first", names.front()},
                       {"last", names.back()},
                       {"path", text::join(names, " → ")}});
    // Both ends of a message are missed together, as are the events behind it.
    if (path.size() < 3) return {};
    return isBefore ? path[1] : path[path.size() - 2];
}

std::optional<Sheet> markRelated(const Request& request, Relation wanted,
                                 std::string& error) {
    const auto& world = request.run.world().as<protocol::World>();
    auto lanes = drawLanes(world, error);
    if (!lanes) return {};
    const auto target = request.arguments.size() == 1
                            ? eventNamed(world, request.arguments[0])
                            : std::nullopt;
    if (!target || !world.has(*target)) {
        error = "name one event of this run, such as " +
                lanes->sheet.items.back().id;
        return {};
    }
    Sheet& sheet = lanes->sheet;
    std::vector<Arrow> links;
    for (std::size_t at = 0; at < sheet.items.size(); ++at) {
        const Relation relation = relationOf(world, lanes->events[at], *target);
        Item& item = sheet.items[at];
        item.text = item.label;
        item.answer = relation == wanted ? "yes" : "no";
        item.isGiven = relation == Relation::same;
        if (item.isGiven) item.series = 0;
        if (const auto next = describeRelation(world, *lanes, at, *target))
            links.push_back({std::min(at, *next), std::max(at, *next)});
    }
    sheet.follows = [links](std::size_t at, const Values& values) {
        return std::any_of(links.begin(), links.end(), [&](const Arrow& link) {
            return link.to == at && values[link.from] == values[at];
        });
    };
    sheet.explain = [items = sheet.items](std::size_t at, const Values&) {
        return Explanation{"Follow the lines and arrows", items[at].reason};
    };
    return sheet;
}

template <Relation wanted>
std::optional<Sheet> buildRelated(const Request& request, std::string& error) {
    return markRelated(request, wanted, error);
}

std::vector<std::string> suggestEvents(const Request& request) {
    const auto& world = request.run.world().as<protocol::World>();
    std::vector<std::string> names;
    for (const ServerId process : world.cluster.servers()) {
        const auto count =
            static_cast<std::uint32_t>(world.at(process).events.size());
        if (count > 0) names.push_back(nameOf(world, {process, count / 2 + 1}));
    }
    return names;
}

}  // namespace

void addRelationExercises(Registry& registry) {
    registry.exercises.insert(
        registry.exercises.end(),
        {{"clocks", "past", "EVENT",
          "Mark every event that happened before the given event.", true,
          buildRelated<Relation::before>, suggestEvents},
         {"clocks", "future", "EVENT",
          "Mark every event that the given event could have influenced.", true,
          buildRelated<Relation::after>, suggestEvents},
         {"clocks", "concurrent", "EVENT",
          "Mark every event that is concurrent with the given event.", true,
          buildRelated<Relation::concurrent>, suggestEvents}});
}

}  // namespace lockstep::exercises::clocks
