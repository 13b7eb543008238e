// SPDX-License-Identifier: GPL-3.0-or-later
// "You are the node", the scope of practice, and what the cards say about an answer.
#include <gmock/gmock.h>

#include <unistd.h>
#include <algorithm>
#include <set>

#include "session/lesson/lesson_controller.h"
#include "session/library/progress_archive.h"
#include "session/practice/practice_controller.h"
#include "session/practice/role_controller.h"
#include "session/practice/rule_progress.h"
#include "session/task/sheet_text.h"

namespace lockstep::session {
namespace {

using practice::RuleStatus;
using Status = AnswerRow::Status;
using ::testing::Contains;
using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::vector<Status> statusesOf(const AnswerText& answer) {
    std::vector<Status> statuses;
    for (const AnswerRow& row : answer.rows)
        statuses.push_back(row.status);
    return statuses;
}

class Rounds : public ::testing::Test {
protected:
    void TearDown() override { std::filesystem::remove_all(folder); }

    // A wrong answer differs in its last decision.
    void decide(bool isCorrect) {
        ASSERT_THAT(page.view().errors, ::testing::IsEmpty());
        ASSERT_EQ(page.screen(), PageController::Screen::question);
        const auto sheet = page.task().work()->sheet;
        exercises::Values values = exercises::solutionOf(*sheet);
        for (const exercises::Option& option : sheet->items.back().options)
            if (!isCorrect && option.value != sheet->items.back().answer)
                values.back() = option.value;
        for (std::size_t at = 0; at < values.size(); ++at)
            page.setValue(at, values[at]);
        page.pressPrimary();
        page.skipAnimation();
    }
    AnswerText feedback() const {
        return describeAnswer(*page.screens()->question(), page.screens()->run().setup(), {});
    }
    std::string rule() const { return lesson::plainText(page.screens()->ask()->explain); }

    const std::filesystem::path folder =
        std::filesystem::temp_directory_path() / ("lockstep-rounds-" + std::to_string(getpid()));
    const Catalog catalog = allTopics();
    LessonShelf shelf{folder / "progress", {}, LessonShelf::Listing::frontMatter};
    Simulation simulation{catalog};
    PageController page{simulation, [] { return true; }};
    RoleController roles{page, shelf};
    const std::string acceptor = "paxos/acceptor";
};

TEST_F(Rounds, OnePassCoversEveryRuleOfEveryRole) {
    for (const RoleOffer& offer : offerRoles(shelf, nullptr)) {
        SCOPED_TRACE(offer.key);
        ASSERT_TRUE(roles.start(offer.key, 52));
        for (std::size_t round = 0; round < roles.role().rules.size(); ++round) {
            ASSERT_NO_FATAL_FAILURE(decide(true));
            EXPECT_THAT(statusesOf(feedback()), Each(Status::right));
            EXPECT_EQ(page.footer().secondary, "");
            page.pressPrimary();
        }
        EXPECT_THAT(roles.view().statuses, Each(RuleStatus::correct));
        ASSERT_NO_FATAL_FAILURE(decide(false));
        EXPECT_NE(page.footer().busyLabel, "");
        EXPECT_TRUE(page.pressSecondary());
    }
    EXPECT_FALSE(roles.start("paxos/nothing", 52));
}

TEST_F(Rounds, TheStateAndTheReplyAreGradedSeparately) {
    ASSERT_TRUE(roles.start(acceptor, 52));
    decide(false);
    ASSERT_THAT(statusesOf(feedback()), ElementsAre(Status::right, Status::wrong));
    EXPECT_THAT(lesson::plainText(feedback().rows[1].detail),
                HasSubstr(page.task().work()->sheet->items.back().reason));
    EXPECT_EQ(lesson::plainText(feedback().explanation), rule());
    EXPECT_EQ(roles.view().score, "0 of 1 correct");
}

TEST_F(Rounds, AMissedRuleReturnsSoonAndCrowdsOutNoOther) {
    ASSERT_TRUE(roles.start(acceptor, 52));
    std::vector<std::string> asked;
    while (asked.size() < 2 * roles.role().rules.size()) {
        asked.push_back(rule());
        decide(false);
        page.pressPrimary();
    }
    EXPECT_THAT(std::vector(asked.begin() + 2, asked.begin() + 6), Contains(asked[0]));
    EXPECT_EQ(std::adjacent_find(asked.begin(), asked.end()), asked.end());
    EXPECT_THAT(roles.view().statuses, Each(RuleStatus::missed));
}

TEST_F(Rounds, AMissedRuleComesFirstAfterARestartAndOnAnotherDevice) {
    ASSERT_TRUE(roles.start(acceptor, 52));
    decide(true);
    page.pressPrimary();
    const std::string missed = rule();
    decide(false);
    LessonShelf device(folder / "device");
    importProgress(device, exportProgress(shelf));
    for (const LessonShelf* saved : {&shelf, &device}) {
        RoleController later(page, *saved);
        ASSERT_TRUE(later.start(acceptor, 53));
        EXPECT_EQ(rule(), missed);
        EXPECT_EQ(later.view().statuses, roles.view().statuses);
    }
}

TEST_F(Rounds, AMistakeCountsAgainstTheRuleThatDecidesIt) {
    ASSERT_TRUE(roles.start("raft/server", 52));
    const auto asksCommit = [&] {
        const auto& items = page.task().work()->sheet->items;
        return std::any_of(items.begin(), items.end(),
                           [](auto& item) { return item.id == "commit"; });
    };
    for (int round = 0; !rule().starts_with("Rule: Append new") || !asksCommit(); ++round) {
        ASSERT_LT(round, 300);
        decide(true);
        page.pressPrimary();
    }
    const auto sheet = page.task().work()->sheet;
    for (std::size_t at = 0; at < sheet->items.size(); ++at) {
        const exercises::Item& item = sheet->items[at];
        const std::size_t wrong = item.options[0].value == item.answer ? 1 : 0;
        page.setValue(at, item.id == "commit" ? item.options[wrong].value : item.answer);
    }
    page.pressPrimary();
    page.skipAnimation();
    std::vector<std::string> missed;
    const auto saved = RuleProgress(shelf.progressFolder()).statusesOf(roles.role());
    for (std::size_t at = 0; at < saved.size(); ++at)
        if (saved[at] == RuleStatus::missed) missed.emplace_back(roles.role().rules[at].id);
    EXPECT_THAT(missed, ElementsAre("learn-commit"));
    EXPECT_EQ(roles.view().statuses, saved);
}

TEST_F(Rounds, DamagedLinesAreIgnoredAndUnknownRulesAreKept) {
    RuleProgress progress(folder);
    EXPECT_FALSE(progress.add("node-rule \nnode-rule a/b/c\nnode-rule a/b/c maybe\n\xff"));
    EXPECT_TRUE(progress.add("node-rule a/b/c missed\r\nnode-rule a/b/c correct"));
    io::SavedFiles files;
    ASSERT_EQ(progress.save(files), "");
    EXPECT_EQ(RuleProgress(folder).toText(), "node-rule a/b/c missed\n");
}

TEST_F(Rounds, PracticeKeepsToTheOpenedLessons) {
    const ShelfCourse& course = *shelf.findCourse("raft");
    PracticeController practice(page, shelf);
    const auto lessonsAsked = [&] {
        std::set<std::string> related;
        for (int question = 0; question < 6; ++question) {
            related.insert(practice.view().relatedLesson);
            static_cast<PageOwner&>(practice).nextPage();
        }
        return related;
    };
    ASSERT_TRUE(practice.start(practiceQuestionsOf(course), &course, 1));
    EXPECT_FALSE(practice.view().hasUnopened);
    EXPECT_GT(lessonsAsked().size(), 1U);

    const auto opened = shelf.find("raft/election");
    LessonController lessons(page, shelf);
    lessons.load(opened);
    lessons.resume();
    ASSERT_TRUE(practice.start(practiceQuestionsOf(course), &course, 1));
    EXPECT_THAT(lessonsAsked(), ElementsAre(HasSubstr(opened->lesson.meta.title)));
    practice.setIncludesUnopened(true);
    EXPECT_GT(lessonsAsked().size(), 1U);
}

TEST_F(Rounds, PracticeScoresOnlyTheFirstCheckOfASheet) {
    const ShelfCourse& course = *shelf.findCourse("retry");
    PracticeController practice(page, shelf);
    ASSERT_TRUE(practice.start(practiceQuestionsOf(course), &course, 1));
    while (page.screens()->ask()->kind != lesson::AskKind::fill && practice.view().number < 30)
        static_cast<PageOwner&>(practice).nextPage();
    page.skipAnimation();
    ASSERT_TRUE(page.task().work());
    page.setValue(0, "987654");
    page.submit();
    const AnswerText check = describeCheck(*page.task().work()->sheet, *page.task().lastCheck());
    EXPECT_EQ(check.rows.at(0).item, 0U);
    decide(true);
    EXPECT_THAT(statusesOf(feedback()), ElementsAre(Status::right));
    EXPECT_EQ(practice.view().score, "0 of 1 correct");
}

TEST_F(Rounds, AMissedChoiceDiffersFromAChosenOne) {
    ASSERT_TRUE(roles.start(acceptor, 52));
    lesson::Ask ask;
    ask.kind = lesson::AskKind::some;
    ask.choices.resize(4);
    lesson::AnswerKey key;
    key.right = {true, true, false, false};
    const lesson::PagePlayer::Question question{
        0, &ask, {lesson::AnswerState::wrong, "0 2", {}}, key, {}};
    EXPECT_THAT(statusesOf(describeAnswer(question, page.screens()->run().setup(), {2, 3, 1, 0})),
                ElementsAre(Status::wrong, Status::missed, Status::right));
}

}  // namespace
}  // namespace lockstep::session
