// SPDX-License-Identifier: GPL-3.0-or-later
// A bookmark has only a scenario's name and a step, so resuming it replays the scenario.
#pragma once

#include <cstddef>
#include <memory>
#include <string>

#include "catalog/catalog.h"
#include "kernel/timeline.h"

namespace lockstep::window {

// Runs the clock if the step is past the end of the recording.
void goToBookmark(Timeline& timeline, Step step);

// Plays a scenario as version 0.6.0 wrote it. Numbers count from 1. Null if there was none.
std::shared_ptr<Timeline> playReleasedScenario(const Catalog& catalog, const std::string& topic,
                                               std::size_t number);

}  // namespace lockstep::window
