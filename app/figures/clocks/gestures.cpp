// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/clocks/gestures.h"

#include <algorithm>

#include "figures/marks.h"
#include "kernel/words.h"

namespace lockstep::figures::clocks {
namespace {

using lockstep::clocks::Counts;
using lockstep::clocks::EventId;
using lockstep::clocks::World;

// The process on whose line a mark stands.
std::optional<ServerId> processOf(const World& world, const ItemId& mark) {
    if (const auto event = eventOf(world, mark)) return event->process;
    if (mark.kind() == "line" || mark.kind() == "server") return world.setup->find(mark.name());
    return std::nullopt;
}

std::string wordOf(const World& world, ServerId process) {
    return quotedWord(world.setup->name(process));
}

std::string snapshotOf(const World& world, const Counts& cut) {
    std::string line = "snapshot";
    for (const ServerId id : world.cluster.servers())
        line += ' ' + asWord(world.setup->name(id) + '=' + std::to_string(cut[id.index]));
    return line;
}

Counts allEvents(const World& world) {
    Counts all;
    for (const auto& process : world.processes)
        all.push_back(static_cast<std::uint32_t>(process.events.size()));
    return all;
}

// Inside is what stands left of the path. Time runs to the right, so that it is read sideways.
Counts cutAlong(const World& world, const Figure& figure, std::vector<Point> path) {
    for (Point& point : path)
        std::swap(point.x, point.y);
    Counts cut = allEvents(world);
    for (const Mark& mark : figure.marks) {
        const auto event = eventOf(world, mark.id);
        const bool isOutside = event && mark.place.x > heightAt(path, mark.place.y);
        if (!isOutside) continue;
        std::uint32_t& inside = cut[event->process.index];
        inside = std::min(inside, event->number - 1);
    }
    return cut;
}

}  // namespace

std::optional<EventId> eventOf(const World& world, const ItemId& mark) {
    const auto event = mark.kind() == "event" ? eventNamed(world, mark.name()) : std::nullopt;
    return event && world.has(*event) ? event : std::nullopt;
}

std::string actionOf(const AnyWorld& any, const drawing::Figure& figure, const Gesture& gesture) {
    const World& world = any.as<World>();
    const auto process = processOf(world, gesture.mark);
    switch (gesture.kind) {
        case Gesture::Kind::click:
            // Of an event it keeps the light; of a name it opens the menu.
            if (!process || gesture.mark.kind() != "line") return {};
            return "event " + wordOf(world, *process);
        case Gesture::Kind::pull: {
            const auto to = processOf(world, gesture.to);
            if (!process || !to || *process == *to) return {};
            return "send " + wordOf(world, *process) + ' ' + wordOf(world, *to);
        }
        case Gesture::Kind::line: return snapshotOf(world, cutAlong(world, figure, gesture.path));
        case Gesture::Kind::cut: {
            const auto event = eventOf(world, gesture.mark);
            if (!event) return {};
            Counts cut = world.cut.value_or(allEvents(world));
            cut[event->process.index] = event->number;
            return snapshotOf(world, cut);
        }
    }
    return {};
}

}  // namespace lockstep::figures::clocks
