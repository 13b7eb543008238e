// SPDX-License-Identifier: GPL-3.0-or-later
#include "exercises/clocks/lanes.h"

#include <algorithm>

namespace lockstep::exercises::clocks {

std::size_t Lanes::itemOf(protocol::EventId event) const {
    return static_cast<std::size_t>(
        std::find(events.begin(), events.end(), event) - events.begin());
}

std::optional<Lanes> drawLanes(const protocol::World& world,
                               std::string& error) {
    if (world.eventCount < 2 || world.eventCount > 40 ||
        world.processes.size() > 8) {
        error =
            "the diagram needs 2 to 40 events and at most 8 processes; change "
            "the run";
        return {};
    }
    Lanes lanes;
    Sheet& sheet = lanes.sheet;
    sheet.layout = Sheet::Layout::lanes;
    lanes.events.resize(world.eventCount);
    for (const ServerId process : world.cluster.servers()) {
        sheet.rows.push_back(world.setup->label(process));
        for (protocol::EventId id{process, 1}; world.has(id); ++id.number)
            lanes.events[world.event(id).place - 1] = id;
    }
    std::vector<std::size_t> nextColumn(world.processes.size());
    for (const protocol::EventId id : lanes.events) {
        std::size_t& column = nextColumn[id.process.index];
        for (const protocol::Arrival& arrival : world.event(id).heard) {
            const std::size_t send = lanes.itemOf(arrival.sent);
            column = std::max(column, sheet.items[send].column + 1);
            sheet.arrows.push_back({send, sheet.items.size()});
        }
        const std::string name = nameOf(world, id);
        sheet.items.push_back(
            {name, world.setup->label(name), {}, id.process.index, column++});
    }
    // Labels such as "receives" can repeat, but a blank needs its own name.
    const std::vector<Item> named = sheet.items;
    for (Item& item : sheet.items)
        for (const Item& other : named)
            if (other.id != item.id && other.label == item.label)
                item.label = item.id + ' ' + item.label;
    return lanes;
}

void addTo(Registry& registry) {
    addTimestampExercises(registry);
    addRelationExercises(registry);
}

}  // namespace lockstep::exercises::clocks
