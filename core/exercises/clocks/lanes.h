// SPDX-License-Identifier: GPL-3.0-or-later
// A run's events as a space-time sheet.
#pragma once

#include "clocks/world.h"
#include "exercises/registry.h"

namespace lockstep::exercises::clocks {

namespace protocol = lockstep::clocks;

struct Lanes {
    Sheet sheet;                            // without answers
    std::vector<protocol::EventId> events;  // by item

    std::size_t itemOf(protocol::EventId event) const;
};

std::optional<Lanes> drawLanes(const protocol::World& world,
                               std::string& error);

void addTimestampExercises(Registry& registry);
void addRelationExercises(Registry& registry);

}  // namespace lockstep::exercises::clocks
