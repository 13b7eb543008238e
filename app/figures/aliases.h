// SPDX-License-Identifier: GPL-3.0-or-later
// Item ids and panel names of earlier releases, and what has taken their place.
#pragma once

#include <string_view>

namespace lockstep::figures {

// Lessons written for 0.5.0 call the still cluster `roles` and the still logs `terms`.
std::string_view currentPanelName(std::string_view name);

}  // namespace lockstep::figures
