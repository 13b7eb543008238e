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

// Each file's name and a hash of its text.
std::set<std::string> fingerprintsOf(const std::vector<LessonFile>& files) {
    std::set<std::string> fingerprints;
    for (const LessonFile& file : files) {
        fingerprints.insert(file.packId + '/' + file.name.substr(file.name.rfind('/') + 1) + ' ' +
                            std::to_string(std::hash<std::string>()(file.text)));
    }
    return fingerprints;
}

// The files are identical, so the test above has checked them as well.
TEST(Lessons, OnTheDiskAreThoseInTheProgram) {
    using ::testing::ContainerEq;
    const OpenedPaths disk = openPaths({lockstep::testing::sourceFolder() / "lessons"});
    EXPECT_THAT(disk.unreadable, IsEmpty());
    EXPECT_EQ(disk.lessons.size(), embeddedLessonFiles().size());
    EXPECT_THAT(fingerprintsOf(disk.lessons), ContainerEq(fingerprintsOf(embeddedLessonFiles())));
    EXPECT_THAT(fingerprintsOf(disk.glossaries), ContainerEq(fingerprintsOf(embeddedGlossaries())));
    EXPECT_THAT(fingerprintsOf(disk.courses), ContainerEq(fingerprintsOf(embeddedCourseFiles())));
    EXPECT_THAT(fingerprintsOf(disk.sandboxes),
                ContainerEq(fingerprintsOf(embeddedSandboxFiles())));
    EXPECT_THAT(fingerprintsOf(disk.practice),
                ContainerEq(fingerprintsOf(embeddedPracticeFiles())));
}

TEST(Lessons, ABuiltInCourseAlsoPassesFromItsFolder) {
    const std::string folder = lockstep::testing::sourceFolder() / "lessons/clocks";
    const CheckResult result = check({folder}, {true}, allTopics());
    EXPECT_THAT(toTexts(result), IsEmpty());
    EXPECT_GE(result.lessons, 3U);
}

TEST(Lessons, AnEscapedControlCharacterDoesNotDisplaceProse) {
    const Meta meta =
        readLesson("a.md", "---\nsource: \"\\x01\"\ntitle: Raft: #1  # a comment\n---\n")
            .lesson.meta;
    EXPECT_EQ(meta.title, "Raft: #1");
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
