// SPDX-License-Identifier: GPL-3.0-or-later
// Exams and practice sets survive other windows, crashes and a move to another device.
#include <algorithm>

#include "session/library/progress_archive.h"
#include "session/study/set_store.h"
#include "study/windows.h"

namespace lockstep::session {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;
using ::testing::StartsWith;

class SavedSets : public StudyWindows {
protected:
    static std::vector<std::size_t> blanksOf(const Student& student) {
        std::vector<std::size_t> blanks;
        const std::vector<exercises::Item>& items = student.study.problem()->key.sheet->items;
        for (std::size_t at = 0; at < items.size(); ++at)
            if (!items[at].isGiven) blanks.push_back(at);
        return blanks;
    }
    static std::ptrdiff_t countCorrect(const ProblemSet& set) {
        return std::count_if(set.entries.begin(), set.entries.end(),
                             [](const SetEntry& entry) { return entry.creditPercent == 100; });
    }
};

TEST_F(SavedSets, TwoWindowsKeepTheirOwnExams) {
    Student& second = launch();
    first.study.startExam({{"raft"}}, 1);
    second.study.startExam({{"ring"}}, 1);
    answer(first);
    answer(second);
    answer(first);
    Student& later = launch();
    later.study.start({Kind::openExam, "raft"}, 5);
    EXPECT_EQ(countCorrect(later.study.set()), 2);
    later.study.start({Kind::openExam, "ring"}, 5);
    EXPECT_EQ(countCorrect(later.study.set()), 1);
    EXPECT_THAT(listExams(later.book).unfinished, SizeIs(2));
}

TEST_F(SavedSets, ANoteOnAnExamMistakeIsSavedAndExported) {
    const std::string note = "Count\tthe \\ votes";
    first.study.startExam({{"ring"}}, 1);
    answer(first, false);
    finishExam(first);
    first.study.explain(0);
    first.page.setNote(note);
    Student& other = otherDevice();
    ASSERT_TRUE(importProgress(other.shelf, exportProgress(first.shelf)).succeeded);
    for (Student* student : {&launch(), &other}) {
        student->study.start({Kind::openExam, "ring"}, 2);
        EXPECT_THAT(student->study.summary().mistakes.at(0).detail, HasSubstr(note));
        student->study.explain(0);
        EXPECT_EQ(student->page.note(), note);
    }
    first.page.setNote("");
    EXPECT_EQ(listSets(launch().shelf).at(0).entries.at(0).note, "");
}

TEST_F(SavedSets, ANoteOnAPracticeMistakeOutlivesARetryAndLaterSets) {
    first.study.start({Kind::practice, "ring"}, 1);
    const std::string id = first.study.set().id;
    first.page.skipAnimation();
    first.submit(first.mistake());
    first.page.setNote("Go clockwise");
    first.page.tryAgain();
    answer(first);
    first.study.stop();
    for (std::uint64_t seed = 2; seed < 15; ++seed) {
        first.study.start({Kind::practice, "ring"}, seed);
        answer(first);
        first.study.stop();
    }
    EXPECT_EQ(loadSet(launch().shelf, false, id).value_or(ProblemSet()).entries.at(0).note,
              "Go clockwise");
}

TEST_F(SavedSets, AnArchiveCarriesTheStudentsName) {
    first.study.startExam({{"ring"}}, 1);
    const ImportResult result =
        importProgress(otherDevice().shelf, exportProgress(first.shelf, "Zoë O'Neil", "1001"));
    EXPECT_EQ(result.message, "Imported your progress in 1 exam.");
    EXPECT_EQ(result.studentName, "Zoë O'Neil");
    EXPECT_EQ(result.studentId, "1001");
}

TEST_F(SavedSets, AnExamThatIsFinishedInBothWindowsCountsOnce) {
    first.study.startExam({{"ring"}}, 1);
    answer(first, false);
    Student& second = launch();
    second.study.start({Kind::openExam}, 2);
    answer(second);
    answer(second);
    finishExam(first);
    finishExam(second);
    EXPECT_EQ(countAnswers(launch()), 3U);
    EXPECT_EQ(countCorrect(first.study.set()), 2);
    EXPECT_EQ(second.study.summary().title, first.study.summary().title);
    EXPECT_THAT(second.study.summary().detail, HasSubstr("in another window"));
}

TEST_F(SavedSets, WindowsThatRaceLoseNoAnswerAndCountNoneTwice) {
    first.study.startExam({{"ring"}}, 1);
    answer(first);
    Student& left = launchWithSlowDisk();
    Student& right = launchWithSlowDisk();
    left.study.start({Kind::openExam}, 2);
    right.study.start({Kind::openExam}, 3);
    for (Student* student : {&left, &right}) {
        student->page.skipAnimation();
        student->page.advance();
        answer(*student);
        finishExam(*student);
    }
    ASSERT_NE(left.asked[0].fingerprint, right.asked[0].fingerprint);
    left.shelf.files().finish();
    right.shelf.files().finish();
    Student& later = launch();
    later.study.start({Kind::openExam}, 4);
    EXPECT_EQ(countCorrect(later.study.set()), 3);
    EXPECT_EQ(countAnswers(later), 4U) << "both skipped the second problem";
}

TEST_F(SavedSets, AFinishedExamTakesNoMoreAnswersFromAWindowThatStillShowsIt) {
    first.study.startExam({{"ring"}}, 1);
    answer(first);
    Student& second = launch();
    second.study.start({Kind::openExam}, 2);
    finishExam(first);
    second.page.skipAnimation();
    second.enter(second.solution());
    EXPECT_FALSE(second.study.view().showsPage);
    EXPECT_EQ(second.study.summary().title, "8% · 1 of 12 points");
    EXPECT_EQ(countAnswers(launch()), 1U);
}

TEST_F(SavedSets, TwoWindowsCanFillInDifferentBlanksOfOneProblem) {
    first.study.startExam({{"raft"}}, 1);
    ASSERT_NO_FATAL_FAILURE(skipTo(first, lesson::AskKind::fill));
    Student& second = launch();
    second.study.start({Kind::openExam}, 2);
    second.page.skipAnimation();
    const std::vector<std::size_t> blanks = blanksOf(first);
    first.page.setValue(blanks.at(0), "7");
    second.page.setValue(blanks.at(1), "8");
    first.study.refresh();
    Student& later = launch();
    later.study.start({Kind::openExam}, 3);
    for (Student* student : {&first, &second, &later}) {
        student->page.skipAnimation();
        EXPECT_EQ(student->page.task().work()->values[blanks[0]], "7");
        EXPECT_EQ(student->page.task().work()->values[blanks[1]], "8");
    }
}

TEST_F(SavedSets, AnIdleWindowsClockChangesNeitherAnswersNorThePlaceNorThePace) {
    first.study.startExam({{"ring"}, ExamLength::standard, true}, 1);
    const double limit = first.study.set().secondsLeft.value_or(0);
    Student& second = launch();
    second.study.start({Kind::openExam}, 2);
    answer(second);
    for (int tick = 0; tick < 60; ++tick) {
        first.study.passTime(1);
        second.study.passTime(1);
    }
    Student& later = launch();
    later.study.start({Kind::openExam}, 3);
    EXPECT_EQ(later.study.view().number, 2U);
    EXPECT_EQ(countCorrect(later.study.set()), 1);
    EXPECT_EQ(later.study.set().secondsLeft, limit - 60);
}

TEST_F(SavedSets, ACrashBetweenTheExamAndItsSkillsLosesAndRepeatsNothing) {
    first.study.startExam({{"ring"}}, 1);
    answer(first, false);
    answer(first);
    const std::string file = "exam." + first.study.set().id + ".txt";
    const std::string unfinished = read(file);
    finishExam(first);
    std::filesystem::remove(first.folder /
                            ("skill.ring." + first.asked[0].skill.substr(sizeof "ring") + ".txt"));
    EXPECT_EQ(countAnswers(launch()), 2U);

    write(file, unfinished);
    Student& later = launch();
    ++later.today;
    later.study.start({Kind::openExam}, 2);
    ASSERT_TRUE(later.study.problem());
    finishExam(later);
    EXPECT_EQ(countAnswers(later), 2U);
}

TEST_F(SavedSets, FinishedExamsAreAHistory) {
    std::vector<std::string> titles;
    for (std::uint64_t count = 1; count <= 3; ++count) {
        first.study.startExam({{"ring"}}, 1);
        answer(first, false);
        for (std::uint64_t at = 1; at < count; ++at)
            answer(first);
        finishExam(first);
        titles.insert(titles.begin(), first.study.summary().title);
        ++first.today;
    }
    first.study.startExam({{"ring"}}, 1);
    Student& later = launch();
    later.today = first.today;
    const ExamHistory history = listExams(later.book);
    EXPECT_THAT(history.unfinished, SizeIs(1));
    ASSERT_THAT(history.finished, SizeIs(3));
    EXPECT_EQ(history.finished[0].detail, titles[0] + " · Yesterday");
    EXPECT_EQ(history.finished[2].detail, titles[2] + " · July 1, 2027");
    for (std::size_t at = 0; at < titles.size(); ++at) {
        later.study.start(history.finished[at].open, 0);
        EXPECT_EQ(later.study.summary().title, titles[at]);
        later.study.explain(later.study.summary().mistakes.at(0).problem);
        later.page.skipAnimation();
        EXPECT_EQ(later.page.screen(), PageController::Screen::feedback);
    }
    EXPECT_EQ(countAnswers(later), 6U);
}

TEST_F(SavedSets, AnUnfinishedExamIsMentionedUntilItIsDiscarded) {
    first.study.startExam({{"raft"}, ExamLength::standard, true}, 1);
    answer(first);
    Student& later = launch();
    for (const auto& rows :
         {planOverview(later.book).recent, planCourse(later.book, "raft").recent}) {
        ASSERT_THAT(rows, SizeIs(1));
        EXPECT_EQ(rows[0].title, "Unfinished exam: Raft");
        EXPECT_THAT(rows[0].detail, StartsWith("Problem 2 of 12 · 24:00 left"));
    }
    EXPECT_THAT(planCourse(later.book, "ring").recent, IsEmpty());
    discardExam(later.shelf, first.study.set().id);
    first.study.passTime(10);
    EXPECT_THAT(later.shelf.files().list(later.folder), IsEmpty());

    answer(first);
    finishExam(first);
    discardExam(later.shelf, first.study.set().id);
    later.study.start({Kind::openExam}, 0);
    EXPECT_EQ(later.study.summary().title, "17% · 2 of 12 points");
}

TEST_F(SavedSets, ExamsMoveToAnotherDeviceAndBackAndCountOnce) {
    first.study.startExam({{"ring"}}, 1);
    answer(first, false);
    finishExam(first);
    first.study.startExam({{"raft"}}, 2);
    answer(first);
    const std::string archive = exportProgress(first.shelf);
    Student& other = otherDevice();
    for (int round = 0; round < 2; ++round) {
        EXPECT_EQ(importProgress(other.shelf, archive).message,
                  "Imported your progress in 2 exams.");
        EXPECT_EQ(exportProgress(other.shelf), archive);
    }
    other.study.start({Kind::openExam}, 3);
    EXPECT_EQ(other.study.entry().fingerprint, first.study.entry().fingerprint);
    answer(other);
    finishExam(other);

    ASSERT_TRUE(importProgress(other.shelf, archive).succeeded);
    ASSERT_TRUE(importProgress(first.shelf, exportProgress(other.shelf)).succeeded);
    for (Student* student : {&first, &other}) {
        EXPECT_THAT(listExams(student->book).unfinished, IsEmpty());
        EXPECT_THAT(listExams(student->book).finished.at(0).detail, StartsWith("17% · 2 of 12"));
        EXPECT_EQ(countAnswers(*student), 3U);
    }
}

TEST_F(SavedSets, AnArchiveWhoseExamsAreCutOffOrMisnamedChangesNothing) {
    first.study.startExam({{"ring"}}, 1);
    std::string archive = exportProgress(first.shelf);
    Student& other = otherDevice();
    EXPECT_THAT(importProgress(other.shelf, archive.substr(0, archive.size() / 2)).message,
                HasSubstr("incomplete"));
    const std::string& id = first.study.set().id;
    importProgress(other.shelf, archive.replace(archive.find(id), id.size(), "/../../x"));
    EXPECT_THAT(other.shelf.files().list(other.folder), IsEmpty());
}

TEST_F(SavedSets, PracticeResumesWithAHalfTypedAnswer) {
    first.study.start({Kind::practice, "scale"}, 1);
    answer(first);
    ASSERT_NO_FATAL_FAILURE(skipTo(first, lesson::AskKind::number));
    first.page.type("12");
    const std::size_t answers = countAnswers(first);
    Student& later = launch();
    ASSERT_THAT(planOverview(later.book).recent, SizeIs(1));
    for (const StudyAction& action :
         {StudyAction{Kind::practice, "scale"}, planOverview(later.book).recent[0].open}) {
        later.study.start(action, 2);
        later.page.skipAnimation();
        EXPECT_EQ(later.study.entry().fingerprint, first.study.entry().fingerprint);
        EXPECT_EQ(later.study.view().status, first.study.view().status);
        EXPECT_EQ(later.page.task().answer().typed, "12");
    }
    EXPECT_EQ(countAnswers(later), answers);
}

TEST_F(SavedSets, PracticeResumesOnItsFeedbackAndCountsTheAnswerOnce) {
    first.study.start({Kind::role, {}, "paxos/acceptor"}, 1);
    first.page.skipAnimation();
    first.submit(first.mistake());
    Student& later = launch();
    later.study.start({Kind::role, "paxos", "paxos/acceptor"}, 2);
    later.page.skipAnimation();
    EXPECT_EQ(later.page.screen(), PageController::Screen::feedback);
    EXPECT_EQ(later.page.screens()->question()->given.given, first.study.entry().answer);
    EXPECT_EQ(later.study.view().status, "0 of 1 correct");
    EXPECT_EQ(countAnswers(later), 1U);
}

TEST_F(SavedSets, ASheetThatIsBeingCorrectedResumesAndKeepsItsFirstScore) {
    first.study.start({Kind::practice, "clocks", "clocks/lamport-timestamps"}, 1);
    ASSERT_NO_FATAL_FAILURE(skipTo(first, lesson::AskKind::fill));
    first.enter(first.mistake());
    first.page.submit();
    first.enter(first.solution());
    Student& later = launch();
    later.study.start({Kind::practice, "clocks", "clocks/lamport-timestamps"}, 2);
    later.page.skipAnimation();
    ASSERT_EQ(later.page.screen(), PageController::Screen::question);
    EXPECT_EQ(later.page.task().work()->values, first.page.task().work()->values);
    later.page.submit();
    EXPECT_THAT(later.study.view().status, StartsWith("0 of "));
    EXPECT_EQ(countAnswers(later), later.study.view().number);
}

TEST_F(SavedSets, TwoWindowsInOnePracticeSetCountEachProblemOnce) {
    first.study.start({Kind::practice, "ring"}, 1);
    answer(first);
    Student& second = launch();
    second.study.start({Kind::practice, "ring"}, 2);
    answer(first, false);
    answer(second);
    EXPECT_EQ(second.study.entry().fingerprint, first.study.entry().fingerprint);
    EXPECT_EQ(second.study.view().status, "1 of 2 correct");
    EXPECT_EQ(countAnswers(launch()), 2U);
}

TEST_F(SavedSets, TheMistakesOfAPracticeSetCanBeReopened) {
    first.study.start({Kind::practice, "ring"}, 1);
    answer(first, false);
    ASSERT_TRUE(first.study.stop());
    Student& later = launch();
    later.study.start(planCourse(later.book, "ring").recent.at(0).open, 2);
    EXPECT_THAT(later.study.summary().mistakes, SizeIs(1));
    ++later.today;
    EXPECT_THAT(planCourse(later.book, "ring").recent, IsEmpty());
    later.study.start(planCourse(later.book, "ring").others.back(), 2);
    ASSERT_THAT(later.study.summary().mistakes, SizeIs(1));
    later.study.start(later.study.summary().actions.end()[-2], 2);
    EXPECT_TRUE(later.study.problem()) << "Keep practicing starts a new set";
}

TEST_F(SavedSets, EveryPracticeResultIsKeptButNoUntouchedSet) {
    for (std::uint64_t seed = 0; seed < 14; ++seed) {
        first.study.start({Kind::practice, "ring"}, seed);
        first.study.start({Kind::practice, "ring"}, seed + 100);
        answer(first);
        first.study.stop();
    }
    const std::vector<ProblemSet> sets = listSets(first.shelf);
    ASSERT_THAT(sets, SizeIs(14));
    EXPECT_EQ(countCorrect(sets.back()), 1);
    EXPECT_EQ(countAnswers(launch()), 14U);
}

}  // namespace
}  // namespace lockstep::session
