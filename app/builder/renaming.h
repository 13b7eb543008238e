// SPDX-License-Identifier: GPL-3.0-or-later
// Changes the text that a figure shows for its servers, keys and values.
#pragma once

#include "builder/controller.h"

namespace lockstep::builder {

// The name that an item shows, if it can be changed.
std::string editableName(const drawing::ItemId& item);
std::vector<std::string> editableNames(const BuilderController& controller);

// Gives letters to the unnamed clock events of the frames, in the captions too. An id such as P1-2
// would ignore its process's label and give away a vector entry.
void letterEvents(Document& document);
// "Event 2 occurs locally at P1" becomes "Event b occurs locally at P1" if P1-2 has that label.
std::string withEventLabel(std::string narration, const Moment& moment);

// One undo step, which also updates the user's captions. Returns an error, or nothing.
std::string applyLabels(BuilderController& controller, const Labels& labels);

}  // namespace lockstep::builder
