// SPDX-License-Identifier: GPL-3.0-or-later
// Lessons and their reports.
#pragma once

#include "web/messages/page.h"

namespace lockstep::web::msg {

struct Task {
    std::size_t page;
    std::size_t piece;
};

struct UnfinishedPage {
    Task task;
    std::string title;
    std::string tasks;
};

struct Unfinished {
    std::string summary;
    Task first;
    std::vector<UnfinishedPage> pages;
};

struct MissedTask {
    Task task;
    std::string text;
    std::string detail;
};

struct Report {
    bool isDone;
    bool isAssigned;
    std::vector<std::string> takeaways;
    std::string score;
    std::string firstTry;
    bool canRedo;
    std::vector<MissedTask> missed;
    std::string retiredHeading;
    std::vector<MissedTask> retired;
    std::optional<Titled> next = {};
};

struct CourseLink {
    std::string topic;
    std::string name;
    bool hasSummary = false;
};

struct PageEntry {
    std::string label;
    std::string status;
    bool isLocked;
};

struct LessonView {
    static constexpr std::string_view kind = "lesson";
    std::string id;
    std::string title;
    std::size_t number;
    std::size_t pages;
    std::string pageId;  // for a link to this screen
    std::optional<CourseLink> course = {};
    std::optional<Page> page = {};
    std::optional<Unfinished> unfinished = {};
    std::optional<Report> report = {};
};

// The browser's history stores this, so its fields must keep their names.
struct LessonBookmark {
    std::size_t section = 0;
    bool atTask = false;
    bool isOnlySection = false;
    std::string attempt = {};
    std::string draft = {};
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct OpenLesson : Command {
    std::string id;
    std::optional<std::string> page;  // as in a link
    std::optional<msg::LessonBookmark> bookmark;
};
struct OpenTask : Command, msg::Task {};
struct ShowReport : Command {};
struct RedoMistakes : Command {};
struct LastPage : Command {};
struct PageList : Query<std::vector<msg::PageEntry>> {};
struct GoToPage : Command, msg::Index {};
struct Bookmark : Query<msg::LessonBookmark> {};
struct ReportFile : Query<std::string> {
    std::string name;
    std::string date;
};

}  // namespace lockstep::web::request
