// SPDX-License-Identifier: GPL-3.0-or-later
// How edited comparisons are autosaved.
#pragma once

#include "session/compare/lanes.h"
#include "session/library/drafts.h"

namespace lockstep::session {

DraftFolder comparisonDrafts(io::SavedFiles& files, const std::filesystem::path& folder);
// "Raft: 3 servers vs. 5 servers"
std::string comparisonTitle(const experiment::Experiment& comparison, const Lanes& lanes);

}  // namespace lockstep::session
