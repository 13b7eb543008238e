// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that a scenario tells its story, and that everything on its screen works.
#pragma once

#include "frames/viewer.h"

namespace lockstep::frames {

// One sentence for each problem.
std::vector<std::string> problemsOfScenario(const std::string& topic,
                                            const lesson::Sandbox& content, std::size_t index);

}  // namespace lockstep::frames
