// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <vector>

#include "catalog/catalog.h"
#include "lesson/faults.h"
#include "lesson/files.h"

namespace lockstep::lesson {

// A course lies in its topic's folder, and has a place of its own among them.
void checkCourses(const std::vector<LessonFile>& files, const Catalog& catalog,
                  std::vector<FileFault>& told);

// Each kind of question belongs to every course.
void checkVariety(const OpenedPaths& opened, std::vector<FileFault>& told);

}  // namespace lockstep::lesson
