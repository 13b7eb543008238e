// SPDX-License-Identifier: GPL-3.0-or-later
// Selects the files that a site needs from a teacher's folders.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "lesson/files.h"
#include "publish/site.h"

namespace lockstep::publish {

// Every visitor downloads all of the lessons at once.
inline constexpr std::size_t maxSiteLessonMegabytes = 50;

// Returns the lessons in their order, then the glossaries beside them, then the images that they
// use. Each source folder becomes a numbered directory. An image that cannot be read is left out,
// because the lesson checker reports it with its location.
//
// Returns nothing and sets `error` if the files are too large or one has an unusable name.
std::optional<SiteFiles> collectLessonFiles(const std::vector<lesson::LessonFile>& lessons,
                                            const std::vector<lesson::LessonFile>& glossaries,
                                            std::string& error);

}  // namespace lockstep::publish
