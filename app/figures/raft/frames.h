// SPDX-License-Identifier: GPL-3.0-or-later
// Raft's textbook panels, for frames, worksheets and slides.
#pragma once

#include "figures/kit/frame_table.h"
#include "figures/raft/scene.h"

namespace lockstep::figures::raft {

FrameTable logTable(const Scene& scene, bool showsCommands);
// Whether the server has the entry that was committed at this index.
bool storesCommitted(const protocol::World& world, const protocol::Server& server,
                     protocol::Index index);
std::string describeLogs(const Scene& scene);
// currentTerm, votedFor and commitIndex.
FrameTable variablesTable(const Scene& scene);
// The newest leader's nextIndex and matchIndex.
FrameTable progressTable(const Scene& scene);

Panel statesPanel(const Scene& scene, const ViewState& view);
// Compares the voters in the latest election with the holders of the last committed entry, or, if
// nothing is committed, with the voters of a rival.
Panel electionQuorumsPanel(const Scene& scene, const ViewState& view);

}  // namespace lockstep::figures::raft
