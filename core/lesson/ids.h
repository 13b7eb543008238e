// SPDX-License-Identifier: GPL-3.0-or-later
// Ids for lessons and course packs that do not state their own. Saved progress
// depends on these rules, so they must not change.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "lesson/files.h"

namespace lockstep::lesson {

inline constexpr std::size_t maxPackIdLength = 36;

// "Week 1: Raft" becomes "week-1-raft". If that loses non-ASCII characters or
// exceeds `maxLength`, a hash of the text keeps the result distinct.
std::string slugOf(std::string_view text, std::size_t maxLength);

// The id of a lesson without `id:`. It never depends on where the file or its
// pack is stored.
std::string derivedLessonId(const LessonFile& file);

// "lessons/raft/election.md" has the id "raft/election".
std::string builtInLessonId(std::string_view path);

// In a pack, an id without a slash gets the pack's id as a prefix.
std::string qualifiedId(const std::string& id, const std::string& packId);

}  // namespace lockstep::lesson
