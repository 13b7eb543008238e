// SPDX-License-Identifier: GPL-3.0-or-later
// Work that is done while the computer's date is wrong has no lasting effect on the schedule.
#include "study/windows.h"

namespace lockstep::session {
namespace {

using practice::SkillState;

class WrongClock : public StudyWindows, public ::testing::WithParamInterface<int> {
protected:
    SkillProgress skillOn(lesson::Day day) {
        first.today = day;
        for (SkillProgress& skill : first.book.skillsOf("scale"))
            if (skill.skill.id == "scale/concurrency") return std::move(skill);
        return {};
    }
    void solveOn(lesson::Day day, bool isCorrect = true) {
        SkillProgress skill = skillOn(day);
        first.book.record(skill, {{day, practice::Evidence::Origin::practice,
                                   skill.sources.front().id, ++fingerprint_, 0, isCorrect}});
    }
    void expectReviewIn(int days, lesson::Day from) {
        EXPECT_EQ(skillOn(from).mastery.state, SkillState::mastered);
        EXPECT_EQ(skillOn(from).mastery.daysUntilReview, days);
        EXPECT_EQ(skillOn(from + days - 1).mastery.state, SkillState::mastered);
        EXPECT_EQ(skillOn(from + days).mastery.state, SkillState::due);
    }

    static constexpr lesson::Day start = 21'000;
    const lesson::Day wrong = start + GetParam();

private:
    std::uint32_t fingerprint_ = 0;
};

TEST_P(WrongClock, AtTheLastAnswer) {
    for (const lesson::Day day : {start, start, wrong})
        solveOn(day);
    expectReviewIn(3, start);
}

TEST_P(WrongClock, BetweenTwoAnswers) {
    for (const lesson::Day day : {start, wrong, start})
        solveOn(day);
    expectReviewIn(3, start);
}

TEST_P(WrongClock, ForAWholeSession) {
    for (const lesson::Day day : {start, wrong, wrong, wrong})
        solveOn(day);
    expectReviewIn(3, start);
}

TEST_P(WrongClock, WhileOnlyLookingAtTheSkills) {
    for (const lesson::Day day : {start, start, start})
        solveOn(day);
    skillOn(wrong);
    expectReviewIn(3, start);
}

TEST_P(WrongClock, AReviewCountsAsIfTheClockHadBeenRight) {
    for (const lesson::Day day : {start, start, start, wrong})
        solveOn(day);
    const int days = skillOn(start + 4).mastery.daysUntilReview;
    std::filesystem::remove_all(first.folder);
    for (const lesson::Day day : {start, start, start, start + 4})
        solveOn(day);
    EXPECT_GT(days, 3);
    expectReviewIn(days, start + 4);
}

TEST_P(WrongClock, TheWrongDayDoesNotComeBackWhenTheCalendarReachesIt) {
    for (const lesson::Day day : {start, start, wrong, start + 1, start + 5})
        solveOn(day);
    EXPECT_EQ(skillOn(start + 366).mastery.state, SkillState::due);
}

TEST_P(WrongClock, AMistakeCanBeCorrected) {
    solveOn(start);
    solveOn(wrong, false);
    EXPECT_EQ(skillOn(start).mastery.state, SkillState::needsWork);
    solveOn(start);
    EXPECT_EQ(skillOn(start).mastery.state, SkillState::learning);
}

TEST_P(WrongClock, ExamsStayInTheOrderInWhichTheyWereTakenAndKeepTheirTime) {
    std::vector<std::string> taken;
    for (const lesson::Day day : {start, wrong, start}) {
        first.study.startExam({{"ring"}, ExamLength::standard, true}, 1);
        const std::string timeLeft = first.study.view().status;
        first.today = day;
        first.study.start({Kind::openExam}, 1);
        EXPECT_EQ(first.study.view().status, timeLeft);
        finishExam(first);
        taken.insert(taken.begin(), first.study.set().id);
    }
    std::vector<std::string> listed;
    for (const SetRow& row : listExams(first.book).finished)
        listed.push_back(row.open.setId);
    EXPECT_EQ(listed, taken);
}

INSTANTIATE_TEST_SUITE_P(ByDays, WrongClock, ::testing::Values(365, -365, 10, -20'000));

// That release also gave the wrong day to every later answer.
TEST_F(StudyWindows, AFutureDayFromRelease060NoLongerPostponesTheReview) {
    write("skill.scale.concurrency.txt", released("skill.scale.concurrency.txt"));
    first.today = 20'819 - 365;
    EXPECT_THAT(first.skillsIn("scale", SkillState::mastered), ::testing::SizeIs(1));
    first.today += 3;
    EXPECT_THAT(first.skillsIn("scale", SkillState::due), ::testing::SizeIs(1));
}

}  // namespace
}  // namespace lockstep::session
