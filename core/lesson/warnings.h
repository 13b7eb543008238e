// SPDX-License-Identifier: GPL-3.0-or-later
// Things in a valid lesson that the author probably did not intend.
#pragma once

#include <string_view>

#include "catalog/catalog.h"
#include "lesson/faults.h"
#include "lesson/lesson.h"

namespace lockstep::lesson {

// Plays the `do` blocks, and reports the actions that change nothing.
void warnAboutIdleActions(const Lesson& lesson, const Catalog& catalog,
                          Faults& warnings);

// Reports LaTeX math outside code. `text` is the whole file.
void warnAboutMath(std::string_view text, Faults& warnings);

}  // namespace lockstep::lesson
