// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/study_screen.h"

#include "session/study/set_list.h"
#include "session/study/set_store.h"
#include "session/study/skill_log.h"
#include "web/engine/coursework.h"

namespace lockstep::web {

namespace {

msg::ExamSetUp examSetUp(Context& context, const request::ExamSetUp& request) {
    msg::ExamSetUp form{.introduction = session::examIntroduction,
                        .courses = {},
                        .started = context.skills.startedCourses(),
                        .exams = session::listExams(context.skills, request.course),
                        .discardQuestion = session::discardExamQuestion,
                        .discardWarning = session::discardExamWarning};
    const auto offer = [&](const std::string& key, const std::string& name) {
        if (!session::describeExam(context.skills, {.courses = {key}}).empty())
            form.courses.push_back({.id = key, .title = name});
    };
    offer(session::separateLessonsKey, ownLessonsName);
    for (const session::ShelfCourse& course : context.shelf.courses())
        if (context.shelf.isAssigned(course)) offer(course.key(), course.name());
    for (const session::ShelfCourse& course : context.shelf.courses())
        if (!request.isPackage && !context.shelf.isAssigned(course))
            offer(course.key(), course.name());
    return form;
}

}  // namespace

void addExamQueries(Queries& queries, Context& context) {
    queries.on<request::ExamSetUp>(
        [&context](const auto& request) { return examSetUp(context, request); });
    queries.on<request::DescribeExam>([&context](const auto& request) {
        return msg::ExamPreview{
            .size = session::describeExam(context.skills, request.options),
            .weakSkills = session::describeWeakSkills(context.skills, request.options.courses),
            .syllabusExplanation = session::syllabusExplanation,
            .syllabus = session::listSyllabus(context.skills, request.options.courses)};
    });
    queries.on<request::LeaveOutSkill>([&context](const auto& request) {
        session::setLeftOut(context.shelf, request.skill, request.isLeftOut);
    });
    queries.on<request::CreateExam>([&context](const auto& request) {
        Random random(request.seed);
        return session::createExam(context.skills, request.options, random).id;
    });
    queries.on<request::DiscardExam>(
        [&context](const auto& request) { session::discardExam(context.shelf, request.id); });
}

StudyScreen::StudyScreen(Context& shared) : LessonPage(shared), controller_(page(), shared.skills) {
    commands.on<request::StopStudy>([this] { controller_.stop(); });
    commands.on<request::ExplainMistake>(
        [this](const auto& request) { controller_.explain(request.index); });
    commands.on<request::FinishExam>([this] { controller_.start({msg::Kind::finishExam}, 0); });
    commands.on<request::RefreshStudy>([this] { controller_.refresh(); });
    commands.on<request::PassExamTime>(
        [this](const auto& request) { controller_.passTime(request.seconds); });
}

std::string StudyScreen::start(const request::OpenStudy& request) {
    std::string course = request.course;
    if (request.kind == msg::Kind::role) {
        const exercises::Role* role = session::findRole(request.target);
        if (!role) return "There is no role with this name.";
        course = lesson::courseOf(role->topic);
    }
    // A saved set outlives its course.
    if (!course.empty() && course != session::separateLessonsKey &&
        !context.shelf.findCourse(course) &&
        !session::loadSet(context.shelf, request.kind == msg::Kind::openExam, request.setId))
        return "There is no course with this name.";
    controller_.start({request.kind, course, request.target, {}, {}, request.setId}, request.seed);
    return {};
}

std::vector<Stage*> StudyScreen::stages() {
    return controller_.showsPage() ? LessonPage::stages() : std::vector<Stage*>();
}

msg::ViewUpdate StudyScreen::view() {
    msg::StudyView shown{.header = {}, .isTimed = controller_.isTimed()};
    if (controller_.showsPage()) {
        shown.page = pageView();
    } else {
        shown.summary = controller_.summary();
    }
    // pageView() may have ended an outcome, which changes the score.
    shown.header = controller_.view();
    if (const session::ShelfCourse* course = context.shelf.findCourse(shown.header.course))
        shown.course = {.topic = course->key(), .name = course->name()};
    return shown;
}

}  // namespace lockstep::web
