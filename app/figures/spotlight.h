// SPDX-License-Identifier: GPL-3.0-or-later
// Dims the parts of any topic's diagram that had no part in a milestone.
#pragma once

#include "figures/panel.h"
#include "kernel/moment.h"

namespace lockstep::figures {

// The servers that decided the step's milestone, or that its violation names.
Spotlight spotlightOn(const Moment& moment);

// A mark belongs to the server or message that its id names. Other marks stay as they are.
void dimOutside(drawing::Figure& figure, const Spotlight& spotlight, const Setup& setup);

}  // namespace lockstep::figures
