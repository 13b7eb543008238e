// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the clocks editor that draw nothing. See TopicEditor.
#pragma once

#include "figures/editor.h"

namespace lockstep::figures::clocks {

// One option of a process's `given` line, or the fallback.
std::string givenValue(const Scenario& scenario, ServerId process, std::string_view option,
                       std::string fallback);
Form startingClocksForm(const Setup& setup, ServerId process);

void addProcess(Scenario& scenario);
void removeProcess(Scenario& scenario, const std::string& name);

std::vector<StateProblem> clockProblems(const AnyWorld& world);
// A run that is too long to edit keeps only its clocks.
void captureClocks(const AnyWorld& world, Scenario& scenario);
ReachTarget clocksTarget(const AnyWorld& world);

}  // namespace lockstep::figures::clocks
