// SPDX-License-Identifier: GPL-3.0-or-later
// The inputs that a student needs to solve a worksheet. The narration would give the answers away.
#pragma once

#include "builder/document.h"

namespace lockstep::builder {

// A sentence for each server that was set up, unless the worksheet already draws its state.
std::vector<std::string> startingState(const Document& document, bool hasSequenceDiagram);

// For a file that has just been read. Version 0.6.0 saved the author's rewording of those sentences
// under other words.
void migrateStartingStateWording(Document& document);

// What has happened since the previous frame, and which moment to fill in. Moves the run.
std::string defaultQuestion(const Document& document, std::size_t frame, bool hasSequenceDiagram);

}  // namespace lockstep::builder
