// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "samples.h"

namespace lockstep::lesson {
namespace {

using namespace testing;
using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

const std::string tried = "    try: |\n      timeout S2\n      settle\n      expect leaders = S2\n";

std::string predicting(const std::string& extra = "explain: So it is.\n") {
    return fenced("ask", "kind: one\ntext: Who leads?\n" + extra +
                             "choices:\n  - text: S1\n    feedback: f\n"
                             "    when: leaders = S1\n"
                             "  - text: S2\n    feedback: g\n"
                             "    when: leaders = S2\n"
                             "    misconception: M6\n" +
                             tried);
}

const std::string election = fenced("do", "timeout S1\nsettle\nexpect leaders = S1\n");
const std::string seen = fenced("ask",
                                "kind: one\nrole: observe\ntext: What did you see?\n"
                                "choices:\n  - text: a\n    feedback: f\n    right: yes\n"
                                "  - text: b\n    feedback: g\n");
const std::string goal = fenced("goal",
                                "text: T\nwhen: leaders = S2\nhints: [h]\n"
                                "solution: |\n  timeout S2\n  settle\n");
const std::string secondGoal = fenced("goal",
                                      "text: T\nwhen: S3.role = down\nhints: [h]\n"
                                      "solution: crash S3\n");
// As much to read as a page may have before something is to be done.
const std::string story = [] {
    std::string words;
    for (int at = 0; at < 140; ++at)
        words += at % 20 == 19 ? "word\n" : "word ";
    return words + '\n';
}();
const std::string newPage =
    "\n## Another\n\n" + fenced("lockstep", "topic raft\nservers 3\n") + '\n' + story;
const std::string lastQuestion = fenced("ask",
                                        "kind: one\ntext: And with seven?\nchoices:\n"
                                        "  - text: a\n    feedback: f\n    right: yes\n"
                                        "  - text: b\n    feedback: g\n");

std::string goodLesson() {
    std::string text = lessonWith(story + predicting() + election + seen + newPage + predicting() +
                                  election + newPage + goal + secondGoal + newPage + lastQuestion);
    const std::string minutes = "minutes: 5\n";
    text.insert(text.find(minutes), "misconceptions: [M6]\nremember: [a, b, c]\n");
    return text;
}

std::string without(std::string text, const std::string& part, const std::string& instead = "") {
    for (std::size_t at = text.find(part); at != std::string::npos;
         at = text.find(part, at + instead.size())) {
        text.replace(at, part.size(), instead);
    }
    return text;
}

TEST(LessonExcellence, AGoodLessonPasses) {
    EXPECT_THAT(faultsOfChecking(goodLesson(), true), IsEmpty());
}

TEST(LessonExcellence, EachMissingPropertyIsTold) {
    const auto tells = [](const std::string& text, const char* words) {
        EXPECT_THAT(faultsOfChecking(text, false), IsEmpty()) << words;
        EXPECT_THAT(faultsOfChecking(text, true), Contains(HasSubstr(words)));
    };
    const std::string good = goodLesson();
    tells(without(good, predicting() + election), "fewer than two predictions");
    tells(without(good, "explain: So it is.\n"), "has no explanation");
    tells(without(good, goal + secondGoal), "the lesson has no goal");
    tells(without(good, "misconceptions: [M6]\n"), "addresses no misconception");
    tells(without(good, "    misconception: M6\n"),
          "no wrong choice represents the misconception M6");
    tells(without(good, "misconceptions: [M6]", "misconceptions: [M6, M7]"),
          "no wrong choice represents the misconception M7");
    tells(without(good, "misconceptions: [M6]", "misconceptions: [M7]"),
          "refers to M6, which is not listed in the front matter");
    tells(without(good, "expect leaders = S1\n"), "never checks the result");
    tells(without(good, tried), "no wrong answer is demonstrated");
    tells(without(good, "remember: [a, b, c]", "remember: [a, b]"), "has 2 takeaways");
    tells(without(without(good, tried), "remember: [a, b, c]\n"), "has 0 takeaways");
    tells(without(good, secondGoal), "fewer than two chances to experiment");
    tells(without(good, lastQuestion, "Words.\n"), "does not end with a question");
    tells(without(good, "minutes: 5", "minutes: 30"), "30 minutes");
    tells(without(good, "minutes: 5", "minutes: 8"),
          "the estimated time is 4 minutes; write 'minutes: 4'");
    tells(without(good, "hints: [h]\n"), "this goal has no hints");
}

TEST(LessonExcellence, AnOutcomeIsNotGivenAway) {
    // A page that goes on from another shows an election nobody was asked
    // about.
    const std::string text = lessonWith("Words.\n") + "\n## Next\n\n" + election;
    EXPECT_THAT(faultsOfChecking(text, true),
                Contains(HasSubstr(
                    "raft.election_started happens here before the student has predicted it")));
    // Setting the scene is another matter.
    EXPECT_THAT(faultsOfChecking(lessonWith(election), true),
                Not(Contains(HasSubstr("before the student has predicted it"))));
}

TEST(LessonExcellence, AQuestionIsFair) {
    const auto asking = [](const std::string& kind, const std::string& answer) {
        return lessonWith(
            fenced("ask", "kind: " + kind + "\ntext: t\notherwise: o\nanswer: " + answer + '\n') +
            election);
    };
    const auto told = [](const char* words) { return Contains(HasSubstr(words)); };
    const std::string who = asking("click", "leaders");
    EXPECT_THAT(faultsOfChecking(without(who, "A page", "S1 wins"), true), told("page title"));
    EXPECT_THAT(faultsOfChecking(without(who, "A page", "S12 wins"), true),
                Not(told("page title")));
    EXPECT_THAT(faultsOfChecking(without(who, "A page", "A page {#s1-wins}"), true),
                told("id gives away"));
    EXPECT_THAT(faultsOfChecking(without(who, "A page", "A page {#election}"), true),
                Not(told("id gives away")));
    EXPECT_THAT(faultsOfChecking(who, true), Not(told("no clickable item")));
    EXPECT_THAT(faultsOfChecking(asking("click", "S1.role"), true), told("no clickable item"));
    EXPECT_THAT(faultsOfChecking(asking("number", "1.234"), true), told("too precise to type"));
    EXPECT_THAT(faultsOfChecking(asking("number", "1.25"), true), Not(told("too precise to type")));
}

TEST(LessonExcellence, LongStretchesAreTold) {
    const std::string slow = fenced("do", "timeout S1\nrun 1 s\nexpect S1.term = 1\n");
    EXPECT_THAT(faultsOfChecking(lessonWith(predicting() + slow + seen), true),
                Contains(HasSubstr("steps before this point")));
    std::string words;
    for (int i = 0; i < 160; ++i)
        words += "word ";
    EXPECT_THAT(faultsOfChecking(lessonWith(words + "\n"), true),
                Contains(HasSubstr("160 words in a row without a question or goal")));
}

TEST(LessonExcellence, ABrokenRuleIsSeenToBreak) {
    const std::string broken = front +
                               fenced("lockstep",
                                      "topic raft\nservers 3\n"
                                      "flaw forgets-vote\n") +
                               "## A page\n\n" + fenced("do", "timeout S1\nexpect S1.term = 1\n");
    EXPECT_THAT(faultsOfChecking(broken, true),
                Contains(HasSubstr("a flaw is switched on but has no visible effect")));
}

}  // namespace
}  // namespace lockstep::lesson
