// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raft/outbox.h"

namespace lockstep::raft {

// The highest index that a quorum stores: of both sets while there are two.
// It is never below commitIndex.
Index highestOnQuorum(const Server& node, const Outbox& out);

}  // namespace lockstep::raft
