// SPDX-License-Identifier: GPL-3.0-or-later
// Skills, practice, "You are the node" and practice exams.
#pragma once

#include "practice/mastery.h"
#include "session/study/study_view.h"
#include "web/messages/lesson.h"

namespace lockstep::web::msg {

using Kind = session::StudyAction::Kind;
using StudyAction = session::StudyAction;
using SkillState = practice::SkillState;
using SkillRow = session::SkillRow;
using SetRow = session::SetRow;
using ExamHistory = session::ExamHistory;
using CourseStudy = session::CourseStudy;
using ProblemRow = session::ProblemRow;
using StudySummary = session::StudySummary;
using StudyHeader = session::StudyView;
using ExamLength = session::ExamLength;
using ExamOptions = session::ExamOptions;
using SyllabusRow = session::SyllabusRow;

struct StudyView {
    static constexpr std::string_view kind = "study";
    StudyHeader header;
    bool isTimed;
    std::optional<CourseLink> course = {};
    std::optional<Page> page = {};
    std::optional<StudySummary> summary = {};
};

struct ExamSetUp {
    std::string introduction;
    std::vector<Titled> courses;
    std::vector<std::string> started;
    ExamHistory exams;
    std::string discardQuestion;
    std::string discardWarning;
};

struct ExamPreview {
    std::string size;
    std::string weakSkills;
    std::string syllabusExplanation;
    std::vector<SyllabusRow> syllabus;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct OpenStudy : Command {
    msg::Kind kind;
    std::string course = {};
    std::string target = {};
    std::string setId = {};
    std::uint32_t seed;
};
// The view still has its page if there is nothing to summarize.
struct StopStudy : Command {};
struct ExplainMistake : Command, msg::Index {};
struct FinishExam : Command {};
// Another tab has saved something.
struct RefreshStudy : Command {};
struct PassExamTime : Command {
    double seconds;
};
struct ExamSetUp : Query<msg::ExamSetUp> {
    bool isPackage;
    std::string course;
};
struct DescribeExam : Query<msg::ExamPreview> {
    msg::ExamOptions options;
};
struct LeaveOutSkill : Query<void> {
    std::string skill;
    bool isLeftOut;
};
struct DiscardExam : Query<void> {
    std::string id;
};
// Returns the id for OpenStudy.
struct CreateExam : Query<std::string> {
    msg::ExamOptions options;
    std::uint32_t seed;
};

}  // namespace lockstep::web::request
