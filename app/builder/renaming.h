// SPDX-License-Identifier: GPL-3.0-or-later
// Changes the text that a figure shows for its servers, keys and values.
#pragma once

#include "builder/controller.h"

namespace lockstep::builder {

// The name that an item shows, if it can be changed.
std::string editableName(const drawing::ItemId& item);
std::vector<std::string> editableNames(const BuilderController& controller);

// One undo step, which also updates the user's captions. Returns an error, or nothing.
std::string applyLabels(BuilderController& controller, const Labels& labels);

}  // namespace lockstep::builder
