// SPDX-License-Identifier: GPL-3.0-or-later
// Set up for clocks: draws events and messages on the sequence diagram.
#pragma once

#include "figures/editor.h"

namespace lockstep::figures::clocks {

TopicEditor clocksEditor();

}  // namespace lockstep::figures::clocks
