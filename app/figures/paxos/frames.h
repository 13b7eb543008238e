// SPDX-License-Identifier: GPL-3.0-or-later
// Paxos's textbook panels, for frames, worksheets and slides.
#pragma once

#include "figures/kit/frame_table.h"
#include "figures/paxos/scene.h"

namespace lockstep::figures::paxos {

// What each acceptor has promised and last accepted.
FrameTable acceptorTable(const protocol::World& world, const Extent& extent);
// The phases of each proposer's latest ballot.
FrameTable phaseTable(const protocol::World& world, const Extent& extent,
                      const std::vector<Attempt>& attempts);
// One row: the chosen value of each slot.
FrameTable chosenTable(const protocol::World& world, const Extent& extent);
FrameTable slotTable(const protocol::World& world, const Extent& extent);

Panel frameClusterPanel(const Moment& moment, const Extent& extent, const ViewState& view);
// Compares the acceptors of the latest value with those that promised the latest ballot.
// Once two values are chosen, it shows the quorums that chose them.
Panel ballotQuorumsPanel(const protocol::World& world, const std::vector<Attempt>& attempts,
                         const ViewState& view);

}  // namespace lockstep::figures::paxos
