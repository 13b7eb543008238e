// SPDX-License-Identifier: GPL-3.0-or-later
// The `decide` action, in which a script takes the place of a server's rules.
#pragma once

#include "raft/raft.h"

namespace lockstep::raft {

DeclaredVerb<World> decideVerb();

const char* roleName(Role role);

// Overwrites or appends, starting at `first`, and keeps any later entries.
// Requires a log without a snapshot, and 1 <= first <= lastIndex() + 1.
Log withEntries(const Log& log, Index first, const AppendEntries& append);

}  // namespace lockstep::raft
