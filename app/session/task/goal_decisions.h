// SPDX-License-Identifier: GPL-3.0-or-later
// Separates what a goal asks the student to decide from what it does not.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kernel/input.h"
#include "session/task/target_picker.h"

namespace lockstep::session {

// One entry for each input, without a value if the student has to decide it.
using GivenValues = std::vector<std::optional<std::string>>;

// An input is given if the goal's solution, distractors and links all agree on it, and it is an
// unused option, a value that the goal states, or data that does not matter to the goal.
// `first` is the verb's first argument that has inputs.
GivenValues valuesGivenBy(const lesson::Goal& goal, const VerbSpec& verb,
                          const std::vector<Input>& inputs, std::size_t first);

// Leaves out the refused choices, and answers each question that has only one possible answer.
TargetPicker withoutForcedChoices(TargetPicker picker);

}  // namespace lockstep::session
