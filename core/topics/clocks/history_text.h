// SPDX-License-Identifier: GPL-3.0-or-later
// A history as `given` lines:
//
//     given A events=send:m1,local,send:m2 columns=1,2,5
//     given B events=receive:m1 pending=m2
#pragma once

#include "clocks/history.h"

namespace lockstep::clocks {

bool isHistoryOption(std::string_view option);

// The result is sorted, or empty after an error.
History readHistory(const Scenario& scenario, std::vector<Fault>& faults);
// Replaces the header's history. Labels follow events that are renumbered.
void writeHistory(Scenario& scenario, const History& history);

}  // namespace lockstep::clocks
