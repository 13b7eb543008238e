// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include <set>

#include "samples.h"
#include "support/paths.h"

// A lesson cannot rot: every one there is, is played here.
namespace lockstep::lesson {
namespace {

using ::testing::IsEmpty;

std::vector<std::string> toTexts(const CheckResult& result) {
    std::vector<std::string> texts = result.unreadable;
    for (const FileFault& fault : result.faults) {
        texts.push_back(toText(fault));
    }
    return texts;
}

TEST(Lessons, InTheProgramAreExcellent) {
    const Catalog catalog = allTopics();
    const CheckResult result = check({}, {true}, catalog);
    EXPECT_THAT(toTexts(result), IsEmpty());
    EXPECT_GE(result.lessons, 3U);
    for (const FileFault& warning : result.warnings)
        ADD_FAILURE() << toText(warning);
}

TEST(Lessons, OnTheDiskAreThoseInTheProgram) {
    const Catalog catalog = allTopics();
    const std::string folder = (lockstep::testing::sourceFolder() / "lessons").string();
    const CheckResult result = check({folder}, {true}, catalog);
    EXPECT_THAT(toTexts(result), IsEmpty());
    EXPECT_EQ(result.lessons, embeddedLessonFiles().size());
}

TEST(Lessons, ACourseNeedsEachKindOfQuestion) {
    const auto folder = lockstep::testing::sourceFolder() / "lessons/retry";
    const std::vector<std::string> some{folder / "course.md", folder / "lecture.md"};
    EXPECT_THAT(toTexts(check(some, {true}, allTopics())),
                ::testing::Contains(::testing::HasSubstr("no question of kind click")));
    EXPECT_THAT(toTexts(check(some, {}, allTopics())), IsEmpty());
}

TEST(Lessons, EveryTopicHasOneInWhichSomethingIsBroken) {
    std::set<std::string> withFlaw;
    for (const LessonFile& file : embeddedLessonFiles()) {
        const Lesson lesson = readLesson(file.name, file.text).lesson;
        for (const Page& page : lesson.pages) {
            if (page.scenario.text.find("\nflaw ") != std::string::npos)
                withFlaw.insert(lesson.meta.topic);
        }
    }
    const Catalog catalog = allTopics();
    for (const auto& topic : catalog.topics())
        EXPECT_TRUE(withFlaw.contains(topic->info().id)) << topic->info().id;
}

}  // namespace
}  // namespace lockstep::lesson
