// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that a scenario plays to its end, and that everything on its screen works.
#pragma once

#include "frames/viewer.h"

namespace lockstep::frames {

// One sentence for each problem.
std::vector<std::string> problemsOfScenario(const std::string& topic,
                                            const lesson::Sandbox& content, std::size_t index);

// Does each action that the scenario offers: those of its notes, and its buttons at its first and
// last note. There is one sentence for each that gets no answer.
std::vector<std::string> unansweredActions(const std::string& topic, const lesson::Sandbox& content,
                                           std::size_t index);

}  // namespace lockstep::frames
