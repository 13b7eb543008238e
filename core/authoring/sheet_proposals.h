// SPDX-License-Identifier: GPL-3.0-or-later
// Proposes questions that students answer in the diagram.
#pragma once

#include <vector>

#include "authoring/proposals.h"

namespace lockstep::authoring {

// The topic's exercises that suit the run, followed by tables of the facts that
// change. `future` continues `moment`. If it has no further steps, the clock
// supplies a few. A question about the moment itself has that as its outcome.
std::vector<Proposal> proposeSheets(const RunPath& moment,
                                    const RunPath& future,
                                    const Catalog& catalog);

}  // namespace lockstep::authoring
