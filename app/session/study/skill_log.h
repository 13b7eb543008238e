// SPDX-License-Identifier: GPL-3.0-or-later
// The saved answers of each skill. A skill has one file, skill.COURSE.NAME.txt, with a line for
// each practice::Evidence: "20818 p counting-votes 3735928559 25 1". Other lines are kept and
// ignored.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "practice/mastery.h"
#include "session/library/shelf.h"

namespace lockstep::session {

// In order of time. A lesson's question appears once, even if two devices have recorded it.
std::vector<practice::Evidence> loadEvidence(const LessonShelf& shelf, const std::string& skill);
bool hasEvidence(const LessonShelf& shelf, const std::string& skill);
// LessonShelf::retrySaving() reports a failure.
void appendEvidence(const LessonShelf& shelf, const std::string& skill,
                    const std::vector<practice::Evidence>& answers);

// Release 0.5.0 saved one line per rule here: "node-rule TOPIC/ROLE/RULE correct".
inline constexpr const char* oldRulesFile = "node-rules.txt";
inline constexpr io::DocumentFormat oldRulesFormat{"node-rules", "practice history", 1,
                                                   io::keepCompleteLines};
inline constexpr io::DocumentFormat skillFormat{"skill", "skill history", 1, io::keepCompleteLines};
inline constexpr io::DocumentFormat examFormat{"exam", "exam", 1, io::keepCompleteLines};

// Importing ignores the lines of an archive that are not its own, and returns true if there were
// any that are.
std::string exportEvidence(const LessonShelf& shelf);
bool importEvidence(const LessonShelf& shelf, std::string_view archive);

}  // namespace lockstep::session
