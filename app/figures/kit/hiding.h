// SPDX-License-Identifier: GPL-3.0-or-later
// How the kit's panels apply Edits before their layout. A null pointer means no edits.
#pragma once

#include "figures/edits.h"
#include "figures/kit/sequence.h"
#include "figures/kit/tally.h"

namespace lockstep::figures {

// An item's name in Edits::hidden. It is the same in all panels, and has no changing count.
std::string hiddenNameOf(const ItemId& item);
// Also true for an item that belongs to a hidden node or item.
bool isHiddenItem(const Edits& edits, const ItemId& item);
// The author's text for an item, or null.
const std::string* editedLabel(const Edits& edits, const ItemId& item);
void renumberBallots(std::string& words, std::vector<Spoiler>& spoilers, const Edits& edits);

// Applies Edits::onlySteps to a sequence whose event numbers are steps.
void keepOnlySteps(Sequence& sequence, const std::vector<Step>& steps);
void hideInSequence(Sequence& sequence, const Edits& edits);
// Hides and rewords.
void editSequence(Sequence& sequence, const Edits* edits);

// For numbered items whose ids do not name their node. `nodeOf` is empty for any other item.
void hideWithNodes(Panel& panel, const ViewState& view,
                   const std::function<std::string(const ItemId&)>& nodeOf);

void editTraffic(GraphTraffic& traffic, const Edits* edits);
NodeGraph withoutHiddenNodes(NodeGraph graph, const Edits* edits);
// Hidden nodes keep their indexes and are still counted, but lie far outside the area.
void layOutVisibleNodes(NodeGraph& graph, const Edits* edits);
// An outline without one of its members would show too small a quorum, so it is left out.
// Members count from the node `first`.
std::vector<Quorum> visibleQuorums(std::vector<Quorum> quorums, const NodeGraph& graph,
                                   const Edits* edits, std::size_t first = 0);

}  // namespace lockstep::figures
