// SPDX-License-Identifier: GPL-3.0-or-later
// Things in a valid lesson that the author probably did not intend.
#pragma once

#include "catalog/catalog.h"
#include "lesson/faults.h"
#include "lesson/lesson.h"

namespace lockstep::lesson {

// Plays the `do` blocks, and reports the actions that change nothing.
void warnAboutIdleActions(const Lesson& lesson, const Catalog& catalog,
                          Faults& warnings);

// Reports formulas that cannot be typeset as written.
void warnAboutMath(const Lesson& lesson, Faults& warnings);

}  // namespace lockstep::lesson
