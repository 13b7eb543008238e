// SPDX-License-Identifier: GPL-3.0-or-later
// Decides what a SCORM package tells the learning platform. src/scorm.ts makes the calls.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "grading/results_file.h"
#include "web/engine/context.h"
#include "web/messages/coursework.h"

namespace lockstep::web {

class ScormSession {
public:
    explicit ScormSession(Context& context) : context_(context) {}

    void addQueries(Queries& queries);

private:
    Nullable<msg::ScormStart> resume(const request::ScormResume& request);
    bool restore(const request::ScormResume& request, const std::string& current);
    msg::ScormReport report();
    std::string suspendDataOf(const std::vector<grading::LessonWork>& lessons,
                              const std::string& current) const;
    msg::ScormStart startOf(const std::string& location) const;

    Context& context_;
    // The package's lessons and lectures, with their pages.
    session::ShelfLessons lessons_;
    // The tasks whose first attempt has been reported, by lesson id.
    std::set<std::pair<std::string, lesson::PieceKey>> reported_;
};

}  // namespace lockstep::web
