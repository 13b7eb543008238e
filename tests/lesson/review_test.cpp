// SPDX-License-Identifier: GPL-3.0-or-later
#include "lesson/review.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <cstdlib>

#include "lesson/files.h"
#include "lesson/page_player.h"
#include "lesson/reader.h"
#include "lesson/run.h"

namespace lockstep::lesson {
namespace {

namespace fs = std::filesystem;
using ::testing::IsEmpty;
using ::testing::SizeIs;

constexpr Day today = 20'000;

// All lessons of the program, all of them begun.
class LessonReview : public ::testing::Test {
protected:
    static void SetUpTestSuite() {
        if (!lessons_.empty()) return;
        for (const LessonFile& file : embeddedLessonFiles()) {
            lessons_.push_back(readLesson(file.name, file.text).lesson);
            outlines_.push_back(outlineOf(lessons_.back(), file.text));
        }
    }
    LessonReview() {
        for (std::size_t at = 0; at < lessons_.size(); ++at)
            sources_.push_back({&lessons_[at], &outlines_[at], true});
    }

    struct Wrong {
        std::size_t source = 0;
        PieceKey place;
        Progress progress;
    };

    // Answers wrongly in a topic, where a choice was made for the misconception, or for none.
    Wrong miss(const std::string& topic, const std::string& misconception,
               std::size_t passed = 0) const {
        for (std::size_t at = 0; at < lessons_.size(); ++at) {
            if (lessons_[at].meta.topic != topic) continue;
            for (const AskedMark& asked : outlines_[at].asked) {
                const Ask* ask = askAt(lessons_[at].pages[asked.place.first], asked.place.second);
                if (!ask || ask->kind != AskKind::one) continue;
                for (std::size_t choice = 0; choice < ask->choices.size(); ++choice) {
                    if (ask->choices[choice].misconception != misconception) continue;
                    if (passed-- > 0) break;
                    Wrong wrong{at, asked.place, {}};
                    wrong.progress.answers[asked.place] = {
                        AnswerState::wrong, std::to_string(choice), {}};
                    return wrong;
                }
            }
        }
        ADD_FAILURE() << "no question for " << misconception << " in " << topic;
        return {};
    }

    std::vector<ReviewQuestion> on(Day day) const { return review_.questions(sources_, day); }
    bool notice(const Wrong& wrong, Day day = today) {
        return review_.notice(sources_[wrong.source], wrong.progress, day);
    }

    // Read once.
    static inline std::vector<Lesson> lessons_;
    static inline std::vector<Outline> outlines_;
    std::vector<ReviewSource> sources_;
    Review review_;
};

TEST_F(LessonReview, AsksTheNextDayInAnotherTopicsClothes) {
    const Wrong wrong = miss("balance", "M9");
    EXPECT_TRUE(notice(wrong));
    EXPECT_FALSE(notice(wrong)) << "noted already";
    EXPECT_THAT(on(today), IsEmpty());
    ASSERT_THAT(on(today + 1), SizeIs(1));
    const ReviewQuestion asked = on(today + 1).front();
    EXPECT_FALSE(asked.isTheSame);
    EXPECT_NE(asked.lesson->meta.topic, "balance");
    const Ask* ask = askAt(asked.lesson->pages[asked.place.first], asked.place.second);
    EXPECT_TRUE(std::any_of(ask->choices.begin(), ask->choices.end(),
                            [](const Choice& choice) { return choice.misconception == "M9"; }));
}

TEST_F(LessonReview, PrefersTheLessonsThatTheLearnerKnows) {
    notice(miss("balance", "M9"));
    for (ReviewSource& source : sources_)
        source.isKnown = source.lesson->meta.topic == "shard";
    EXPECT_EQ(on(today + 1).front().lesson->meta.topic, "shard");
}

TEST_F(LessonReview, NeverAsksFromALessonThatWasNotOpened) {
    const Wrong wrong = miss("balance", "M9");
    notice(wrong);
    for (ReviewSource& source : sources_)
        source.isKnown = source.lesson == &lessons_[wrong.source];
    ASSERT_THAT(on(today + 1), SizeIs(1));
    EXPECT_TRUE(on(today + 1).front().isTheSame);
}

TEST_F(LessonReview, PracticeStartsWithWhatWasMissedAndStaysOnPagesThatWereSeen) {
    const Wrong wrong = miss("raft", "M2");
    notice(wrong);
    for (ReviewSource& source : sources_)
        source.isKnown = false;
    EXPECT_THAT(review_.practice(sources_, 0), IsEmpty());

    sources_[wrong.source].isKnown = true;
    sources_[wrong.source].furthest = wrong.place.first;
    EXPECT_EQ(review_.practice(sources_, 0).at(0).place, wrong.place);
    for (std::size_t round = 0; round < 4; ++round) {
        for (const ReviewQuestion& asked : review_.practice(sources_, round)) {
            EXPECT_EQ(asked.lesson, &lessons_[wrong.source]);
            EXPECT_LE(asked.place.first, wrong.place.first);
        }
    }
}

TEST_F(LessonReview, AsksTheSameAgainWhereNoOtherTopicMeetsIt) {
    const Wrong wrong = miss("paxos", "M13");
    notice(wrong);
    ASSERT_THAT(on(today + 1), SizeIs(1));
    EXPECT_TRUE(on(today + 1).front().isTheSame);
    EXPECT_EQ(on(today + 1).front().place, wrong.place);
    EXPECT_EQ(on(today + 1).front().lesson, &lessons_[wrong.source]);
}

TEST_F(LessonReview, ComesBackAfterOneThreeSevenAndTwentyOneDays) {
    notice(miss("raft", "M2"));
    Day day = today;
    for (const Day wait : {1, 3, 7, 21}) {
        EXPECT_THAT(on(day + wait - 1), IsEmpty()) << wait;
        day += wait;
        ASSERT_THAT(on(day), SizeIs(1)) << wait;
        review_.answered(0, true, day);
        EXPECT_THAT(on(day), IsEmpty());
    }
    EXPECT_THAT(on(day + 1000), IsEmpty()) << "it is learned";
}

TEST_F(LessonReview, BeginsAgainAfterAWrongAnswer) {
    notice(miss("raft", "M2"));
    review_.answered(0, true, today + 1);
    review_.answered(0, false, today + 4);
    EXPECT_THAT(on(today + 5), SizeIs(1));
}

TEST_F(LessonReview, AsksFiveADayAtMost) {
    for (std::size_t count = 0; count < 8; ++count)
        notice(miss("raft", "", count));
    ASSERT_THAT(review_.missed(), SizeIs(8));
    ASSERT_THAT(on(today + 1), SizeIs(5));
    review_.answered(on(today + 1).front().missed, true, today + 1);
    EXPECT_THAT(on(today + 1), SizeIs(4));
    EXPECT_THAT(on(today + 2), SizeIs(5));
    EXPECT_EQ(review_.nextDay(today + 1), today + 2);
    EXPECT_EQ(Review().nextDay(today), 0);
}

TEST_F(LessonReview, TakesAnAnswerThatWasWrongAgainForANewOne) {
    Wrong wrong = miss("raft", "M2");
    notice(wrong);
    for (const Day day : {1, 2, 3, 4})
        review_.answered(0, true, today + day);
    const GivenAnswer given = wrong.progress.answers[wrong.place];
    wrong.progress.answers.clear();
    EXPECT_TRUE(notice(wrong, today + 90));
    EXPECT_THAT(on(today + 100), IsEmpty());
    wrong.progress.answers[wrong.place] = given;
    EXPECT_TRUE(notice(wrong, today + 100));
    EXPECT_THAT(on(today + 101), SizeIs(1));
}

TEST_F(LessonReview, IsKeptInAFile) {
    std::string folder = (fs::temp_directory_path() / "review-XXXXXX").string();
    ASSERT_NE(mkdtemp(folder.data()), nullptr);
    EXPECT_THAT(loadReview(folder).missed(), IsEmpty());
    notice(miss("balance", "M9"));
    notice(miss("paxos", "M13"));
    review_.answered(1, true, today + 1);
    std::string why;
    EXPECT_TRUE(saveReview(ProgressStore(folder), review_, why)) << why;
    const Review again = loadReview(folder);
    EXPECT_EQ(again.text(), review_.text());
    EXPECT_EQ(again.questions(sources_, today + 4).size(), on(today + 4).size());
    fs::remove_all(folder);
    EXPECT_THAT(Review::read("lockstep review 9\nlesson x\n").missed(), IsEmpty());
    EXPECT_THAT(Review::read("lockstep review 1\nmissed 1 2 M3\nnonsense\n").missed(), IsEmpty());
}

// A question with the world that it is asked in.
TEST_F(LessonReview, CutsALessonToOneQuestionThatAsksForTheSame) {
    const Catalog catalog = allTopics();
    for (std::size_t at = 0; at < lessons_.size(); ++at) {
        const Lesson& lesson = lessons_[at];
        for (std::size_t number = 0; number < lesson.pages.size(); ++number) {
            std::vector<Fault> faults;
            PagePlayer whole(lesson, number, openPage(lesson, number, catalog, faults));
            while (whole.forward()) {
            }
            for (const PagePlayer::Question& question : whole.questions()) {
                SCOPED_TRACE(lesson.meta.id + " page " + std::to_string(number + 1) + " piece " +
                             std::to_string(question.piece));
                const Lesson cut = cutTo(lesson, {number, question.piece});
                const std::size_t last = cut.pages.size() - 1;
                PagePlayer alone(cut, last, openPage(cut, last, catalog, faults));
                while (alone.forward()) {
                }
                ASSERT_THAT(faults, IsEmpty());
                ASSERT_THAT(alone.takeFaults(), IsEmpty());
                ASSERT_THAT(alone.questions(), SizeIs(1));
                ASSERT_TRUE(alone.questions()[0].key);
                ASSERT_TRUE(question.key);
                EXPECT_EQ(alone.questions()[0].key->right, question.key->right);
                EXPECT_EQ(alone.questions()[0].key->value, question.key->value);
            }
        }
    }
}

}  // namespace
}  // namespace lockstep::lesson
