// SPDX-License-Identifier: GPL-3.0-or-later
// Unsubmitted answers and unfinished goals survive leaving a lesson, a relaunch and a failed write.
#include <gmock/gmock.h>

#include <unistd.h>
#include <filesystem>
#include <fstream>
#include <set>

#include "io/record_file.h"
#include "session/lesson/lesson_controller.h"
#include "session/library/progress_archive.h"
#include "session/run/timed_replay.h"
#include "session/study/study_controller.h"
#include "support/file_size_limit.h"

namespace lockstep::session {
namespace {

namespace fs = std::filesystem;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using Screen = PageController::Screen;

const char* const sampleLesson = R"(---
id: raft/sample
title: Sample
topic: raft
---

```lockstep
topic raft
servers 3
```

## Choices

```ask
kind: some
text: Which servers are followers?
choices:
  - {text: First, when: S1.role = follower, feedback: Yes.}
  - {text: Second, when: S2.role = leader, feedback: No.}
  - {text: Third, when: S3.role = follower, feedback: Yes.}
```

## Number

```ask
kind: number
text: What is the term of S1?
answer: S1.term
otherwise: No election has started.
```

## Cells

```ask
id: terms
kind: fill
text: Fill in the terms.
items:
  - {id: a, row: Term, column: S1, answer: S1.term}
  - {id: b, row: Term, column: S2, answer: S2.term}
```

## Goal

```goal
id: outage
text: Crash two servers.
when: S1.role = down and S2.role = down
solution: |
  crash S1
  crash S2
```
)";
constexpr std::size_t choicesPage = 0;
constexpr std::size_t numberPage = 1;
constexpr std::size_t cellsPage = 2;
constexpr std::size_t goalPage = 3;

// One launch of the program.
struct Launch {
    Launch(const Catalog& catalog, const fs::path& folder)
        : shelf(folder / "progress", {}, LessonShelf::Listing::frontMatter), simulation(catalog) {}

    void open(const std::shared_ptr<const ShelfLesson>& shown) {
        lessons.load(shown);
        lessons.resume();
    }
    auto state() const {
        const Timeline& run = simulation.run.timeline();
        return std::tuple(run.step(), run.time(), run.world().digest());
    }
    const exercises::Values& cells() const { return page.task().work()->values; }

    LessonShelf shelf;
    Simulation simulation;
    PageController page{simulation, [] { return false; }};
    LessonController lessons{page, shelf};
    SkillBook book{shelf, [] { return 20'000; }};
    StudyController study{page, book};
};

class UnfinishedWork : public ::testing::Test {
protected:
    void SetUp() override {
        fs::create_directories(folder);
        edit("", "");
        relaunch();
    }
    void TearDown() override { fs::remove_all(folder); }

    void edit(const std::string& before, const std::string& after) {
        std::string text = sampleLesson;
        text.replace(text.find(before), before.size(), after);
        std::ofstream(folder / "sample.md") << text;
        std::string error;
        shown = LessonShelf::open((folder / "sample.md").string(), error);
        ASSERT_NE(shown, nullptr) << error;
    }
    std::unique_ptr<Launch> launch() const {
        auto started = std::make_unique<Launch>(catalog, folder);
        started->shelf.add(shown);
        started->open(shown);
        return started;
    }
    // The earlier launch gets no chance to save, as after a crash.
    void relaunch() { app = launch(); }
    static void answerNumber(Launch& in, const std::string& number) {
        in.lessons.openPage(numberPage);
        in.page.type(number);
        in.page.submit();
    }
    lesson::Progress onDisk() const { return LessonShelf(folder / "progress").progressOf(*shown); }

    const fs::path folder =
        fs::temp_directory_path() / ("lockstep-unfinished-" + std::to_string(getpid()));
    const Catalog catalog = allTopics();
    std::shared_ptr<const ShelfLesson> shown;
    std::unique_ptr<Launch> app;
};

TEST_F(UnfinishedWork, UnsubmittedAnswersSurviveARelaunchWithoutCounting) {
    app->page.pick(2);
    app->page.pick(0);
    app->lessons.openPage(numberPage);
    app->page.type("12");
    app->lessons.openPage(cellsPage);
    app->page.setValue(1, "a=b&c");
    relaunch();
    EXPECT_THAT(app->cells(), ElementsAre("", "a=b&c"));
    app->lessons.openPage(numberPage);
    EXPECT_EQ(app->page.task().answer().typed, "12");
    app->lessons.openPage(choicesPage);
    EXPECT_THAT(app->page.task().answer().picked, ElementsAre(0, 2));
    EXPECT_FALSE(onDisk().hasWork());
}

TEST_F(UnfinishedWork, CorrectionsAfterACheckSurviveAndTryAgainStartsBlank) {
    app->lessons.openPage(cellsPage);
    app->page.setValue(0, "7");
    app->page.submit();
    relaunch();
    EXPECT_TRUE(app->page.task().lastCheck());
    app->page.setValue(0, "8");
    relaunch();
    EXPECT_THAT(app->cells(), ElementsAre("8", ""));
    app->page.submit();
    app->page.reveal();
    app->page.tryAgain();
    relaunch();
    EXPECT_THAT(app->cells(), ElementsAre("", ""));
    EXPECT_EQ(onDisk().attemptsAt(app->page.taskKey()).count, 2U);
}

TEST_F(UnfinishedWork, AGoalContinuesAfterLeavingAndStillEarnsItsPoint) {
    app->lessons.openPage(goalPage);
    ASSERT_EQ(app->simulation.run.act("crash S1"), "");
    app->simulation.run.step();
    const auto left = app->state();
    app->open(shown);
    EXPECT_EQ(app->state(), left);
    ASSERT_EQ(app->simulation.run.start(app->simulation.run.presentScenario()), "");
    app->simulation.flow.returnToPage();
    EXPECT_EQ(app->state(), left);
    // Looking at an earlier step does not shorten the work.
    app->simulation.run.goToStart();
    relaunch();
    EXPECT_EQ(app->state(), left);
    ASSERT_EQ(app->simulation.run.act("crash S2"), "");
    EXPECT_THAT(onDisk().goalScripts.at(app->page.taskKey()), HasSubstr("crash S1\nstep 1\n"));
}

TEST_F(UnfinishedWork, RewindingAGoalDropsItsDraft) {
    app->lessons.openPage(goalPage);
    const auto start = app->state();
    ASSERT_EQ(app->simulation.run.act("crash S3"), "");
    app->page.rewind();
    relaunch();
    EXPECT_EQ(app->state(), start);
}

TEST_F(UnfinishedWork, AGoalOfEachTopicContinuesWhereItWasLeft) {
    std::set<std::string> restored;
    for (const std::string& id : lesson::embeddedLessonIds()) {
        const auto builtIn = app->shelf.find(id);
        for (const lesson::AskedMark& task : builtIn->outline.asked) {
            if (!task.isGoal) continue;
            const auto [page, piece] = task.place;
            const std::string& topic = builtIn->lesson.meta.topic;
            const std::string& solution =
                lesson::goalAt(builtIn->lesson.pages[page], piece)->solution.text;
            const bool goesBack = solution.starts_with("go ");
            if (restored.contains(topic) && !goesBack) continue;
            const std::size_t section = sectionOfPiece(builtIn->lesson.pages[page], piece);
            app->lessons.load(builtIn);
            app->lessons.openPage(page, {section, true});
            app->page.skipAnimation();
            for (; app->page.screen() == Screen::question; app->page.skipAnimation()) {
                app->page.reveal();
                app->lessons.openPage(page, {section, true});
            }
            // The first command, which may follow a move to an earlier step.
            const std::size_t end = solution.find('\n', goesBack ? solution.find('\n') + 1 : 0);
            app->simulation.run.changeByHand([&](Timeline& run) {
                replayCommands(solution.substr(0, end), run, std::chrono::seconds(10));
            });
            if (app->page.task().isReached()) continue;
            const auto left = app->state();
            app->open(builtIn);
            EXPECT_EQ(app->state(), left) << id << ", page " << page + 1;
            restored.insert(topic);
        }
    }
    EXPECT_GT(restored.size(), 10U);
}

TEST_F(UnfinishedWork, ADraftOutlivesAnEditOnlyIfItKeepsItsMeaning) {
    app->page.pick(0);
    app->lessons.openPage(goalPage);
    ASSERT_EQ(app->simulation.run.act("crash S3"), "");
    const auto left = app->state();
    app->lessons.openPage(cellsPage);
    app->page.setValue(1, "4");

    edit("## Choices", "## Introduction\n\nNew text.\n\n## Choices");
    relaunch();
    EXPECT_THAT(app->cells(), ElementsAre("", "4"));
    app->lessons.openPage(goalPage + 1);
    EXPECT_EQ(app->state(), left);

    edit("text: First", "text: Fourth");
    relaunch();
    app->lessons.openPage(choicesPage);
    EXPECT_THAT(app->page.task().answer().picked, IsEmpty());
    edit("column: S2, answer: S2", "column: S3, answer: S3");
    relaunch();
    app->lessons.openPage(cellsPage);
    EXPECT_THAT(app->cells(), ElementsAre("", ""));
    edit("servers 3", "servers 2");
    relaunch();
    app->lessons.openPage(goalPage);
    EXPECT_EQ(app->simulation.run.timeline().step(), 0U);
}

TEST_F(UnfinishedWork, ADamagedDraftStartsTheGoalOver) {
    app->lessons.openPage(goalPage);
    const auto start = app->state();
    ASSERT_EQ(app->simulation.run.act("crash S3"), "");
    const fs::path file = draftFileOf(app->shelf, shown->lesson.meta.id);
    io::Record draft = io::decodeRecords(app->shelf.files().read(file, taskDraftFormat)).at(0);
    for (const char* script : {"crash S1\ncrash S1", "crash S9", "\xff", "go 999"}) {
        draft.back() = script;
        std::ofstream(file) << "\n\t\n" << io::encodeRecords({draft}) << "cut off\\";
        relaunch();
        EXPECT_EQ(app->state(), start) << script;
    }
}

TEST_F(UnfinishedWork, PracticeDoesNotShareTheLessonsDraft) {
    answerNumber(*app, "5");
    app->page.tryAgain();
    app->page.type("4");
    app->study.start({}, 1);
    ASSERT_NE(app->study.problem(), nullptr);
    EXPECT_EQ(app->page.task().answer().typed, "");
    app->page.type("3");
    relaunch();
    EXPECT_EQ(app->page.task().answer().typed, "4");
}

TEST_F(UnfinishedWork, OnAFullDiskEverythingStaysInMemoryUntilItCanBeWritten) {
    fs::remove_all(folder / "progress");
    {
        const lockstep::testing::FileSizeLimit fullDisk(0);
        answerNumber(*app, "5");
        app->lessons.openPage(cellsPage);
        app->page.setValue(0, "3");
        app->book.skillsOf(separateLessonsKey);
        app->study.start({StudyAction::Kind::role, {}, "paxos/acceptor"}, 1);
        app->page.reveal();
        app->open(shown);
    }
    EXPECT_THAT(app->cells(), ElementsAre("3", ""));
    EXPECT_THAT(exportProgress(app->shelf),
                ::testing::AllOf(HasSubstr("answer wrong 5"), HasSubstr("skill.raft.sample.txt"),
                                 HasSubstr(" p paxos/acceptor/")));
    EXPECT_EQ(app->shelf.startedLessons().size(), 1U);
    EXPECT_FALSE(onDisk().hasWork());

    EXPECT_FALSE(app->shelf.files().flush());
    relaunch();
    EXPECT_THAT(app->cells(), ElementsAre("3", ""));
    EXPECT_EQ(onDisk().attemptsAt({numberPage, 0}).count, 1U);
    EXPECT_TRUE(fs::exists(folder / "progress/skill.raft.sample.txt"));
    EXPECT_THAT(exportProgress(app->shelf), HasSubstr(" p paxos/acceptor/"));
}

TEST_F(UnfinishedWork, ARetryKeepsWhatAnotherWindowSavedInTheMeantime) {
    std::string error;
    {
        const lockstep::testing::FileSizeLimit fullDisk(0);
        answerNumber(*app, "5");
        app->lessons.openPage(cellsPage);
        app->page.setValue(0, "3");
        if (const auto failure = app->shelf.files().flush()) error = failure->message();
    }
    EXPECT_THAT(error, HasSubstr("cannot be written"));
    const auto other = launch();
    other->page.pick(0);
    other->page.submit();
    other->lessons.openPage(goalPage);
    ASSERT_EQ(other->simulation.run.act("crash S1"), "");

    EXPECT_FALSE(app->shelf.files().flush());
    EXPECT_EQ(onDisk().answers.size(), 2U);
    relaunch();
    app->lessons.openPage(cellsPage);
    EXPECT_THAT(app->cells(), ElementsAre("3", ""));
    app->lessons.openPage(goalPage);
    EXPECT_EQ(app->state(), other->state());
}

}  // namespace
}  // namespace lockstep::session
