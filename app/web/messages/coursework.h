// SPDX-License-Identifier: GPL-3.0-or-later
// Published lessons, saved progress, results files and SCORM.
#pragma once

#include "session/library/progress_archive.h"
#include "web/messages/text.h"

namespace lockstep::web::msg {

struct CourseKey {
    std::string course;
};

struct LessonId {
    std::string lesson;
};

using HandInTarget = std::variant<CourseKey, LessonId>;

struct HandInScope {
    std::string label;
    std::string summary;
};

struct Student {
    std::string name;
    std::string id;
};

using ImportResult = session::ImportResult;

struct ScormStart {
    std::optional<std::string> lesson = {};
    std::optional<std::string> course = {};
};

struct ScormInteraction {
    std::string id;
    std::string type;
    std::optional<std::string> response = {};
    std::string result;
};

struct ScormReport {
    std::string suspendData;
    std::string location;
    bool isComplete;
    std::string score;                           // a percentage; empty before the first answer
    std::vector<ScormInteraction> interactions;  // the first attempts since the previous report
    std::string summary;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct SetLearner : Query<void> {
    std::string token;
};
// The result lists the errors.
struct AddPublished : Query<std::vector<std::string>> {
    std::string folder;
    std::vector<std::string> files;
    std::vector<std::string> courses;
    bool hasNotes;
};
struct HandInScopes : Query<std::vector<msg::HandInScope>> {
    msg::HandInTarget target;
};
struct ResultsFile : Query<msg::FileOrFailure>, msg::Student {
    msg::HandInTarget target;
    std::size_t scope;
    std::int64_t savedAt;
};
struct ExportProgress : Query<msg::TextFile>, msg::Student {};
struct ImportProgress : Query<msg::ImportResult>, msg::Text {};
struct ScormResume : Query<Nullable<msg::ScormStart>> {
    std::string suspendData;
    std::string location;
};
struct ScormReport : Query<msg::ScormReport> {};

}  // namespace lockstep::web::request
