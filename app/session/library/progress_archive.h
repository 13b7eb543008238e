// SPDX-License-Identifier: GPL-3.0-or-later
// All of a learner's progress in one text file, to move it between the browser and the desktop.
#pragma once

#include <string>
#include <string_view>

#include "session/library/shelf.h"

namespace lockstep::session {

inline constexpr const char* archiveFileName = "lockstep-progress.txt";
inline constexpr std::size_t maxArchiveMegabytes = 8;

// An archive may write only to such names, so that it cannot reach outside the progress folder.
bool isProgressFileName(std::string_view name, std::string_view prefix);

// The name and ID are those that the student gave when handing in.
std::string exportProgress(const LessonShelf& shelf, const std::string& studentName = {},
                           const std::string& studentId = {});

struct ImportResult {
    bool succeeded = false;
    std::string message;
    // From the archive, for a device that does not know its student yet.
    std::string studentName = {};
    std::string studentId = {};
};
// Adds the archive to the saved progress. Where both have answered a question, the saved answer
// stays. An archive that cannot be read changes nothing.
ImportResult importProgress(const LessonShelf& shelf, std::string_view archive);

}  // namespace lockstep::session
