// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "catalog/catalog.h"
#include "lesson/lesson.h"

namespace lockstep::lesson {

// Reports each distractor that reaches its goal, either at once or after
// waiting as the solution does.
void checkDistractors(const Lesson& lesson, const Catalog& catalog,
                      Faults& faults);

}  // namespace lockstep::lesson
