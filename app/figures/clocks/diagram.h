// SPDX-License-Identifier: GPL-3.0-or-later
// The space-time diagram of the clocks topic.
#pragma once

#include "clocks/world.h"
#include "figures/catalog.h"
#include "figures/kit/sequence.h"

namespace lockstep::figures::clocks {

// Process lines that are closer than this have no room for timestamps between them.
inline constexpr double stampsPitch = 78;

void drawDiagram(drawing::Figure& figure, const Moment& moment, const ViewState& state,
                 const drawing::Rect& area);

// All events of a run of textbook size, or else its last ones, without timestamps.
Sequence bareSequence(const Moment& moment, const ViewState& state, bool showsPhysicalClocks);
// For the figure builder: "events", and a panel for each clock, which adds its timestamps to them.
std::vector<Panel> framePanels(const Moment& moment, const ViewState& state);

// The starting state for Set up, with every event exactly in its column.
SequenceExtent drawGivenEvents(drawing::Figure& figure, const Moment& moment,
                               const ViewState& state, const drawing::Rect& area, double columns);

inline constexpr double editorHeadRadius = 23;
inline constexpr double editorHeadWidth = 70;  // with the starting values

// At the top of the diagram.
inline constexpr double timeLabelHeight = 18;

// Those of the given events, one for each later event, and one for the messages that have not been
// received.
std::uint32_t columnsNeeded(const lockstep::clocks::World& world);

}  // namespace lockstep::figures::clocks
