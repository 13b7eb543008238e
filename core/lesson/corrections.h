// SPDX-License-Identifier: GPL-3.0-or-later
// Tells an author when a corrected rule may be why a lesson has stopped
// working. Unlike a recording, a lesson does not say which version it is for.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "kernel/timeline.h"
#include "lesson/lesson.h"

namespace lockstep::lesson {

// The message about an unexpected result on a page, followed by the corrections
// to the rules that the page's run uses.
std::string withCorrections(std::string message, const Lesson& lesson,
                            std::size_t page, const TopicInfo& topic);

// The same for the errors from playing one of the page's scripts. A script that
// cannot be read has no results, so its errors stay as they are.
std::vector<Fault> withCorrections(std::vector<Fault> errors,
                                   const Code& played, const Lesson& lesson,
                                   std::size_t page, const Timeline& run);

}  // namespace lockstep::lesson
