// SPDX-License-Identifier: GPL-3.0-or-later
// The text of a saved exam or practice set, and how two copies of one are combined.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "io/document_format.h"
#include "session/study/problem_set.h"

namespace lockstep::session {

extern const io::DocumentFormat examFormat;
extern const io::DocumentFormat practiceFormat;

// The ids of exams from release 0.6.0, which had none, start with this.
inline constexpr std::string_view oldExamPrefix = "old-";

std::string encodeSet(const ProblemSet& set);
// Also reads release 0.6.0's exam.txt. A problem that cannot be read keeps its place, without a
// skill. The result has no entries if nothing can be read.
ProblemSet decodeSet(std::string_view text, bool isExam);

// Adds a problem's latest state to the set, and returns its index there. That is normally `index`,
// but if two windows have worked on different problems at that place, the set keeps both.
std::size_t mergeEntry(ProblemSet& set, std::size_t index, const SetEntry& entry);
// Has the work of both copies. A submitted answer never changes, and a finished set stays finished.
// If both have changed the same answer equally often, `saved` wins.
ProblemSet mergeSets(ProblemSet saved, const ProblemSet& other);

}  // namespace lockstep::session
