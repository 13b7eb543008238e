// SPDX-License-Identifier: GPL-3.0-or-later
// The editable logs in Set up.
#pragma once

#include "figures/kit/widgets.h"
#include "figures/raft/draft.h"

namespace lockstep::figures::raft {

// A column for each index, and one for the next entry.
std::vector<EditGrid::Column> logColumns(const Draft& draft, protocol::Index fewest);
// Draws a server's entries and commit bar into the grid's first `columns` columns.
void addEditableLog(Figure& figure, Controls& controls, const Draft& draft, ServerId id,
                    const EditGrid& grid, std::size_t columns);

}  // namespace lockstep::figures::raft
