// SPDX-License-Identifier: GPL-3.0-or-later
// Lessons, review, practice and "You are the node".
#pragma once

#include "session/practice/review_schedule.h"
#include "web/messages/page.h"

namespace lockstep::web::msg {

// In the order of practice::RuleStatus.
enum class RuleStatus { wrong, unseen, right };
using ReviewText = session::ReviewText;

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

struct LessonView {
    static constexpr std::string_view kind = "lesson";
    std::string id;
    std::string title;
    std::size_t number;
    std::size_t pages;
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

struct ReviewEnd {
    int nextDay;
    bool canPractice;
};

struct ReviewView {
    static constexpr std::string_view kind = "review";
    std::size_t number;
    std::size_t count;
    std::optional<Page> page = {};
    std::optional<ReviewEnd> end = {};
};

struct PracticeView {
    static constexpr std::string_view kind = "practice";
    Page page;
    std::string tally = {};                     // empty before the first answer
    std::optional<bool> includesUnopened = {};  // absent if it would make no difference
    std::optional<CourseLink> course = {};
};

struct RoleRule {
    std::string title;
    std::string lesson;
    RuleStatus status;
    std::string tag;
};

struct RoleView {
    static constexpr std::string_view kind = "role";
    Page page;
    std::string title = {};
    std::string tally = {};
    std::string progress = {};
    std::vector<RoleRule> rules = {};
    CourseLink course = {};
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct OpenLesson : Command {
    std::string id;
    std::optional<std::size_t> page;
    bool atEnd = false;
    std::optional<msg::LessonBookmark> bookmark;
};
struct OpenTask : Command, msg::Task {};
struct ShowReport : Command {};
struct RedoMistakes : Command {};
struct LastPage : Command {};
struct Bookmark : Query<msg::LessonBookmark> {};
struct ReportFile : Query<std::string> {
    std::string name;
    std::string date;
};
struct OpenReview : Command {
    bool isPractice;
};
struct Practice : Command {};
struct ReviewEnd : Query<msg::ReviewText> {
    std::string nextDate;
};
struct OpenPractice : Command {
    std::string course;
    std::uint32_t seed;
};
struct IncludeUnopened : Command {
    bool isIncluded;
};
struct OpenRole : Command {
    std::string role;
    std::uint32_t seed;
};

}  // namespace lockstep::web::request
