// SPDX-License-Identifier: GPL-3.0-or-later
// Saved exams and practice sets outlive the generators of their problems, and release 0.6.0.
#include <fmt/format.h>

#include "practice/stored_problem.h"
#include "session/library/progress_archive.h"
#include "study/windows.h"

namespace lockstep::session {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

class ChangedProblems : public StudyWindows {
protected:
    static std::string question(const std::string& id, const std::string& range) {
        return "## Doubling\n```vary\nid: " + id + "\nskill: " + id +
               "\nparameters:\n  n: " + range +
               "\n```\n```lockstep\ntopic raft\n```\n```ask\nkind: number\n"
               "text: What is twice ${n}?\nanswer: ${2 * n}\notherwise: Double it.\n```\n";
    }
    Student& launchWithPack(const std::string& questions) {
        write("pack/course.md", "---\ntitle: Mine\n---\n");
        write("pack/a.md", "---\ntitle: A\n---\n```lockstep\ntopic raft\n```\n## Page\nText.\n");
        write("pack/practice.md", questions);
        Student& student = launch();
        EXPECT_THAT(student.shelf.addPack(lesson::readPack(first.folder / "pack").pack), IsEmpty());
        return student;
    }
    // One with other numbers, one with other ids, and one without the course.
    std::vector<Student*> laterVersions() {
        return {&launchWithPack(question("a", "500..900") + question("b", "500..900")),
                &launchWithPack(question("c", "10..99") + question("d", "10..99")), &launch()};
    }
    static std::string withChange(std::string text, const std::string& from,
                                  const std::string& to) {
        return text.replace(text.find(from), from.size(), to);
    }

    const std::string original = question("a", "10..99") + question("b", "10..99");
};

std::vector<std::string> choicesOf(const practice::Problem& problem) {
    std::vector<std::string> choices;
    for (const lesson::Choice& choice : problem.ask().choices)
        choices.push_back(choice.value + ' ' + lesson::plainText(choice.text));
    return choices;
}

TEST_F(ChangedProblems, EveryBuiltInProblemOpensAgainWithoutItsGenerator) {
    for (const ShelfCourse& course : first.shelf.courses()) {
        for (const SkillProgress& skill : first.book.skillsOf(course.key())) {
            for (const practice::Source& source : skill.sources) {
                SCOPED_TRACE(source.id);
                const auto made = practice::makeProblem(source, 7, first.catalog);
                ASSERT_TRUE(made);
                const io::Record stored = practice::storeProblem(*made);
                const auto restored = practice::restoreProblem(stored, nullptr, first.catalog);
                ASSERT_TRUE(restored);
                EXPECT_EQ(choicesOf(*restored), choicesOf(*made));
                EXPECT_EQ(restored->key.order, made->key.order);
                EXPECT_EQ(practice::storeProblem(*restored), stored);
            }
        }
    }
}

TEST_F(ChangedProblems, AnExamKeepsItsProblemsAndAnswers) {
    Student& before = launchWithPack(original);
    before.study.startExam({{"mine"}}, 1);
    answer(before);
    before.page.type("7");
    for (Student* later : laterVersions()) {
        later->study.start({Kind::openExam}, 2);
        ASSERT_TRUE(later->study.problem());
        EXPECT_EQ(lesson::plainText(later->study.problem()->ask().text),
                  before.study.entry().question);
        EXPECT_EQ(later->page.task().answer().typed, "7");
        EXPECT_EQ(later->study.view().note, "");
    }
    Student& last = launch();
    last.study.start({Kind::openExam}, 2);
    finishExam(last);
    for (Student* later : laterVersions()) {
        later->study.start({Kind::openExam}, 2);
        const StudySummary results = later->study.summary();
        EXPECT_EQ(results.title, "50% · 1 of 2 points");
        ASSERT_THAT(results.mistakes, SizeIs(1));
        EXPECT_THAT(results.mistakes[0].title, HasSubstr("Doubling"));
        later->study.explain(results.mistakes[0].problem);
        EXPECT_EQ(later->page.screen(), PageController::Screen::feedback);
    }
}

TEST_F(ChangedProblems, APracticeSetKeepsItsProblemAndDraft) {
    Student& before = launchWithPack(original);
    before.study.start({Kind::practice, "mine"}, 1);
    before.page.type("7");
    for (Student* later : laterVersions()) {
        later->study.start(planOverview(later->book).recent.at(0).open, 2);
        ASSERT_TRUE(later->study.problem());
        EXPECT_EQ(later->study.problem()->key.value, before.study.problem()->key.value);
        EXPECT_EQ(later->page.task().answer().typed, "7");
    }
}

TEST_F(ChangedProblems, ALessonsOwnQuestionIsKeptWhenTheLessonChanges) {
    const std::string lesson =
        "---\ntitle: A\n---\n```lockstep\ntopic raft\n```\n## Page\n"
        "```ask\nkind: number\ntext: How many?\nanswer: 5\notherwise: No.\n```\n";
    write("own/course.md", "---\ntitle: Own\n---\n");
    write("own/a.md", lesson);
    first.shelf.addPack(lesson::readPack(first.folder / "own").pack);
    first.completeLesson("own/a", false);
    first.study.start({Kind::practice, "own"}, 1);
    first.page.type("4");
    write("own/a.md", withChange(lesson, "How many?\nanswer: 5", "How few?\nanswer: 1"));
    Student& later = launch();
    later.shelf.addPack(lesson::readPack(first.folder / "own").pack);
    later.study.start({Kind::practice, "own"}, 2);
    ASSERT_TRUE(later.study.problem());
    EXPECT_EQ(later.study.problem()->key.value, "5");
    EXPECT_EQ(later.page.task().answer().typed, "4");
}

TEST_F(ChangedProblems, TheExamOfRelease060Resumes) {
    write("exam.txt", released("exam.txt"));
    Student& other = otherDevice();
    ASSERT_TRUE(importProgress(other.shelf, exportProgress(first.shelf)).succeeded);
    for (Student* student : {&first, &launch(), &other}) {
        student->study.start(planCourse(student->book, "raft").recent.at(0).open, 1);
        const StudyView view = student->study.view();
        EXPECT_EQ(view.number, 3U);
        EXPECT_EQ(view.count, 12U);
        EXPECT_EQ(view.status, "22:54 left");
        EXPECT_EQ(view.note, "");
        student->page.skipAnimation();
        const exercises::Work& work = *student->page.task().work();
        EXPECT_EQ(encode(*work.sheet, work.values),
                  "request1-entry1=1&request1-entry2=1&request1-entry3=1");
        EXPECT_THAT(student->shelf.files().takeReports(), IsEmpty());
    }
    first.study.explain(1);
    first.page.skipAnimation();
    EXPECT_EQ(first.study.entry().verdict, "2 of 3 parts correct.");
    first.study.explain(0);
    first.page.skipAnimation();
    EXPECT_THAT(first.page.task().work()->values, ::testing::IsSupersetOf({"S5", "4"}));
    EXPECT_EQ(first.study.entry().creditPercent, 100);

    finishExam(first);
    finishExam(other);
    ASSERT_TRUE(importProgress(first.shelf, exportProgress(other.shelf)).succeeded);
    EXPECT_THAT(listExams(first.book).finished, SizeIs(1));
    EXPECT_EQ(first.study.summary().title, "16% · 1.97 of 12 points");
    EXPECT_EQ(countAnswers(first), 3U);
}

TEST_F(ChangedProblems, TheSkillsOfRelease060KeepTheirState) {
    for (const char* name : {"skill.raft.count-votes.txt", "skill.scale.concurrency.txt"})
        write(name, released(name));
    first.today = 20'819;
    std::vector<std::string> started;
    for (const SkillProgress& skill : first.book.skillsOfAll({"raft", "scale"})) {
        if (skill.history.empty()) continue;
        const SkillRow row = describeSkill(first.book, skill);
        started.push_back(skill.skill.id + ": " + row.status + ", " + row.detail);
        EXPECT_EQ(skill.mastery.correct, skill.skill.id == "scale/concurrency" ? 3U : 1U);
    }
    EXPECT_THAT(started, ElementsAre("raft/count-votes: Needs work, 1 of 2 correct",
                                     "scale/concurrency: Mastered, Review in 3 days"));
}

TEST_F(ChangedProblems, TheExamPracticeSetsAndSkillsOfRelease070Open) {
    std::filesystem::create_directories(first.folder);
    std::filesystem::copy(testing::sourceFolder() / "tests/compat/0.7.0/home/progress",
                          first.folder);
    Student& student = launch();
    student.today = 20'822;
    std::vector<std::string> started;
    for (const SkillProgress& skill : student.book.skillsOfAll({"paxos", "ring"})) {
        if (skill.history.empty()) continue;
        started.push_back(fmt::format("{}: {}, {} of {} correct", skill.skill.id,
                                      describeSkill(student.book, skill).status,
                                      skill.mastery.correct, skill.mastery.answered));
    }
    EXPECT_THAT(started,
                ::testing::UnorderedElementsAre("paxos/chosen: In progress, 1 of 1 correct",
                                                "paxos/two-phases: Needs work, 1 of 2 correct",
                                                "ring/balance-load: Needs work, 1 of 4 correct",
                                                "ring/moved-keys: In progress, 1 of 1 correct",
                                                "ring/place-bounded: In progress, 1 of 1 correct"));

    student.study.start(listExams(student.book).finished.at(0).open, 1);
    EXPECT_THAT(student.study.summary().title, ::testing::EndsWith("2 of 12 points"));
    student.study.explain(1);
    student.page.skipAnimation();
    EXPECT_EQ(student.study.problem()->key.value, "108");
    EXPECT_EQ(student.study.entry().creditPercent, 0);

    student.study.start({.kind = Kind::practice, .setId = "65c178308911"}, 1);
    EXPECT_EQ(student.study.view().number, 2U);
    EXPECT_EQ(student.study.view().count, 8U);
    EXPECT_EQ(student.study.view().note, "");
    EXPECT_THAT(student.shelf.files().takeReports(), IsEmpty());
}

TEST_F(ChangedProblems, AnOldExamKeepsTheCreditForProblemsThatHaveChanged) {
    // The first problem has another fingerprint, the third is gone, and the fourth is renamed.
    std::string exam = withChange(released("exam.txt"), "96278433", "96278434");
    exam = withChange(withChange(exam, "log-after-requests", "gone"), "crash-tolerance", "renamed");
    write("exam.txt", exam);
    first.study.start({Kind::openExam}, 1);
    EXPECT_EQ(first.study.view().number, 4U);
    EXPECT_EQ(first.study.entry().skill, "raft/count-votes");
    const std::string note =
        "Problems 1 and 3 have changed and cannot be shown again, but your answers keep their "
        "credit.";
    EXPECT_EQ(first.study.view().note, note);
    first.page.goBack();
    EXPECT_EQ(first.study.view().number, 2U);
    finishExam(first);
    Student& later = launch();
    later.study.start({Kind::openExam}, 1);
    const StudySummary results = later.study.summary();
    EXPECT_EQ(results.title, "16% · 1.97 of 12 points");
    EXPECT_THAT(results.detail, HasSubstr(note));
    EXPECT_THAT(results.mistakes.at(1).detail, HasSubstr("3 of 10 parts"));
    EXPECT_EQ(results.mistakes.at(1).openLabel, "");
    EXPECT_EQ(countAnswers(later), 2U) << "the third answer could not be completed";
}

TEST_F(ChangedProblems, WhatRelease060HasCountedIsNotCountedAgain) {
    const std::string counted = "20819 e failover 96278433 0 1\n";
    write("skill.raft.compare-logs.txt", counted + counted);
    write("exam.txt", withChange(released("exam.txt"), "open", "finished"));
    first.study.start({Kind::openExam}, 1);
    EXPECT_EQ(first.study.summary().title, "16% · 1.96 of 12 points");
    EXPECT_EQ(countAnswers(first), 1U);

    write("exam.txt", released("exam.txt"));
    Student& afterCrash = launch();
    afterCrash.study.start({Kind::openExam}, 1);
    finishExam(afterCrash);
    EXPECT_EQ(countAnswers(afterCrash), 3U);
}

}  // namespace
}  // namespace lockstep::session
