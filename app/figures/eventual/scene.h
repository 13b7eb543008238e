// SPDX-License-Identifier: GPL-3.0-or-later
// The copies of a few servers with what each says, or of many as a field over which an update
// spreads in waves.
#pragma once

#include "eventual/world.h"
#include "figures/chart.h"
#include "figures/kit/marks.h"
#include "figures/panel.h"

namespace lockstep::figures::eventual {

namespace core = lockstep::eventual;
using Step = StepOf<core::World>;

// More than this, and each is a cell of the field.
inline constexpr std::size_t mostCopies = 9;

// Whether each replica has a plate for its contents. More than three counters need none.
inline bool hasPlates(const core::World& world) {
    return !world.isCounter() || world.cluster.size() <= 3;
}

// The unit in which an update's progress is counted.
inline const char* waveUnit(const core::World& world) {
    return world.settings.spread == core::Spread::flood ? "hop" : "round";
}

std::string valueText(const core::World& world, ServerId id);
// "16 of 25 replicas have the latest update".
Phrase reachedText(const core::World& world);

// Has this server seen the newest update?
inline bool isReached(const core::World& world, ServerId id) {
    return world.newest.number > 0 && world.stateOf(id).seen.contains(world.newest);
}

void addCopies(Figure& figure, const Moment& moment, const Rect& area);
void addField(Figure& figure, const Moment& moment, const Rect& area);
// Only the cells, for a frame.
Panel fieldFrame(const Moment& moment, bool isBlank);
// Adapts the panels to the figure builder.
void makeFrame(Diagram& diagram, const Moment& moment, const ViewState& view);
// A bar chart of how many servers each wave of the newest update reached.
void addWaves(Figure& figure, const core::World& world, const Rect& area);

// An element or a word, with its middle at a point.
enum class ChipLook { here, fresh, removed };
void addChip(Mark& mark, const std::string& key, const std::string& word, ChipLook look,
             Point middle);

std::vector<ChartSpec> charts();

}  // namespace lockstep::figures::eventual
