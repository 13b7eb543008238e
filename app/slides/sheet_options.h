// SPDX-License-Identifier: GPL-3.0-or-later
// Slides and paper have no menus, so they list what a question's blanks can hold.
#pragma once

#include "exercises/sheet.h"

namespace lockstep::slides {

// One sentence for each set of options, if any: "Options for “State”: closed or open."
std::string describeOptions(const exercises::Sheet& sheet);

}  // namespace lockstep::slides
