// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "samples.h"

namespace lockstep::lesson {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using namespace testing;

TEST(LessonReader, ReadsFrontMatterPagesAndPieces) {
    const Reading reading =
        readLesson("sample.md", lessonWith("Some words.\n\n" + fenced("do", "timeout S1\n") +
                                           fenced("notes", "For the *teacher*.\n")) +
                                    "\n## Another\n\nMore.\n");
    EXPECT_THAT(lines(reading.faults), IsEmpty());
    const Lesson& lesson = reading.lesson;
    EXPECT_EQ(lesson.meta.id, "raft/sample");
    EXPECT_EQ(lesson.meta.minutes, 5);
    ASSERT_EQ(lesson.pages.size(), 2U);
    EXPECT_EQ(lesson.pages[0].title, "A page");
    EXPECT_EQ(lesson.pages[0].scenario.text, "topic raft\nservers 3\nseed 2\n");
    ASSERT_EQ(lesson.pages[0].pieces.size(), 3U);
    EXPECT_TRUE(std::holds_alternative<Prose>(lesson.pages[0].pieces[0]));
    EXPECT_TRUE(std::holds_alternative<Play>(lesson.pages[0].pieces[1]));
    EXPECT_TRUE(std::holds_alternative<Notes>(lesson.pages[0].pieces[2]));
    EXPECT_EQ(firstPageOfRun(lesson, 1), 0U);
}

TEST(LessonReader, AQuestionWithAnOutcomeIsAPrediction) {
    const std::string ask = fenced("ask",
                                   "kind: one\ntext: What?\nchoices:\n"
                                   "  - text: a\n    right: yes\n    feedback: f\n"
                                   "  - text: b\n    feedback: g\n");
    const auto roleIn = [&](const std::string& body) {
        const Reading reading = readLesson("s.md", lessonWith(body));
        EXPECT_THAT(lines(reading.faults), IsEmpty());
        return askAt(reading.lesson.pages[0], 0)->role;
    };
    EXPECT_EQ(roleIn(ask + fenced("do", "timeout S1\n")), AskRole::predict);
    EXPECT_EQ(roleIn(ask), AskRole::apply);
    EXPECT_EQ(roleIn(ask + "\nText between.\n\n" + fenced("do", "timeout S1\n")), AskRole::predict);
}

TEST(LessonReader, RawHtmlIsText) {
    const Reading reading =
        readLesson("s.md", lessonWith("<script>alert(1)</script>\n\nA <b>bold</b> word.\n"));
    EXPECT_THAT(lines(reading.faults), IsEmpty());
    const auto& nodes = std::get<Prose>(reading.lesson.pages[0].pieces[0]).nodes;
    EXPECT_EQ(plainText(nodes), "<script>alert(1)</script>\n\nA <b>bold</b> word.");
}

TEST(LessonReader, ActionsInLinksMayHaveSpaces) {
    const Reading reading = readLesson("s.md", lessonWith("Now [crash it](do:crash S3) or "
                                                          "[cut](<do:cut S1-S2>) or "
                                                          "[wait](do:slow%20S1%20x2).\n"));
    EXPECT_THAT(lines(reading.faults), IsEmpty());
    const auto& paragraph = std::get<Prose>(reading.lesson.pages[0].pieces[0]).nodes[0];
    std::vector<std::string> targets;
    for (const Node& node : paragraph.children) {
        if (node.kind == NodeKind::link) targets.push_back(node.target);
    }
    EXPECT_THAT(targets, ElementsAre("crash S3", "cut S1-S2", "slow S1 x2"));
}

TEST(LessonReader, WindowsLineEndsAndAByteOrderMarkAreNoFaults) {
    std::string text = "\xef\xbb\xbf";
    for (const char letter : lessonWith("Words.\n")) {
        if (letter == '\n') text += '\r';
        text += letter;
    }
    EXPECT_THAT(faultsOfReading(text), IsEmpty());
}

// The sample's front matter between other lines, and a page below it.
std::string framed(const std::string& first, const std::string& last) {
    const std::size_t end = front.rfind("---\n");
    return first + front.substr(4, end - 4) + last + opening + "Words.\n";
}

TEST(LessonReader, FrontMatterMayStandAsEditorsLeaveIt) {
    for (const std::string& text :
         {framed("--- \n", "---\t \n"), framed("---\n", "...\n"), framed("\n  \n\n---\n", "---\n"),
          framed("\xef\xbb\xbf\r\n--- \r\n", "... \r\n")}) {
        const Reading reading = readLesson("s.md", text);
        EXPECT_THAT(lines(reading.faults), IsEmpty()) << text;
        EXPECT_EQ(reading.lesson.meta.id, "raft/sample") << text;
        EXPECT_EQ(reading.lesson.meta.source, "Raft §5.2") << text;
        ASSERT_EQ(reading.lesson.pages.size(), 1U) << text;
        EXPECT_EQ(reading.lesson.pages[0].pieces.size(), 1U) << text;
    }
}

TEST(LessonReader, ARuleBelowTheFrontMatterIsPartOfItsPage) {
    const Reading reading = readLesson("s.md", lessonWith("One.\n\n---\n\nTwo.\n"));
    EXPECT_THAT(lines(reading.faults), IsEmpty());
    EXPECT_EQ(std::get<Prose>(reading.lesson.pages[0].pieces[0]).nodes.size(), 3U);
}

struct Wrong {
    const char* name;
    std::string text;
    std::vector<std::string> faults;
};

// What the list of tests says instead of bytes.
void PrintTo(const Wrong& one, std::ostream* out) { *out << one.name; }

class LessonReaderTells : public ::testing::TestWithParam<Wrong> {};

TEST_P(LessonReaderTells, WhatIsWrongAndWhere) {
    EXPECT_EQ(faultsOfReading(GetParam().text), GetParam().faults);
}

const std::string asking =
    "kind: one\ntext: What?\nchoices:\n"
    "  - text: a\n    right: yes\n    feedback: f\n"
    "  - text: b\n    feedback: g\n";

const std::vector<Wrong> wrongLessons{
    {"NoFrontMatter",
     "## A page\n",
     {"1:1: missing front matter; start the file with a title between two --- lines"}},
    {"OpenFrontMatter",
     "---\nid: a\n",
     {"1:1: unterminated front matter; close it with a --- line"}},
    {"EmptyFile",
     "",
     {"1:1: missing front matter; start the file with a title between two --- lines"}},
    {"MissingFields",
     "---\nid: raft/a\n---\n" + opening,
     {"1:1: the lesson has no title; add 'title:' to the front matter, between two --- lines at "
      "the top"}},
    {"BadMinutes",
     "---\nid: raft/a\ntitle: T\ntopic: raft\nminutes: soon\nsource: S\n---\n" + opening,
     {"5:10: 'minutes' must be a whole number from 1 to 240"}},
    {"UnknownField",
     "---\nid: raft/a\ntitel: T\ntitle: T\ntopic: raft\nminutes: 5\n"
     "source: S\n---\n" +
         opening,
     {"3:1: unknown field 'titel' in the front matter; did you mean title?"}},
    {"RepeatedField",
     "---\nid: raft/a\ntitle: T\ntitle: U\ntopic: raft\nminutes: 5\n"
     "source: S\n---\n" +
         opening,
     {"4:1: 'title' is already set on line 3; remove one"}},
    {"BadId",
     "---\nid: Raft Election\ntitle: T\ntopic: raft\nminutes: 5\nsource: S\n"
     "---\n" +
         opening,
     {"2:5: invalid id 'Raft Election'; use lowercase letters, digits, hyphens and slashes, such "
      "as "
      "cs451/week-1"}},
    {"BadMisconception",
     "---\nid: raft/a\ntitle: T\ntopic: raft\nminutes: 5\nsource: S\n"
     "misconceptions: [M1, six]\n---\n" +
         opening,
     {"7:22: invalid misconception 'six'; use an id such as M6"}},
    {"AFieldBelowBlankLines",
     framed("\n\n--- \nminute: 5\n", "--- \n"),
     {"4:1: unknown field 'minute' in the front matter; did you mean minutes?"}},
    {"ALinkBelowDots",
     framed("\n---\n", "...\n") + "\n[here](show:)\n",
     {"17:8: the 'show:' link has no target; add one after the colon"}},
    {"OnlyARule", "\n---", {"1:1: unterminated front matter; close it with a --- line"}},
    {"NoPage",
     front + fenced("lockstep", "topic raft\n"),
     {"8:1: the lesson has no pages; start one with '## Heading'"}},
    {"NoScenario",
     front + "## A page\n\nWords.\n",
     {"8:1: the lesson has no scenario; add a ```lockstep block on or before the first page"}},
    {"TextBeforePages",
     front + "Hello.\n\n" + opening,
     {"8:1: there is text before the first page; add '## Heading' above it"}},
    {"BlockBeforePages",
     front + fenced("do", "timeout S1\n") + opening,
     {"8:1: the 'do' block comes before the first page; add '## Heading' above it"}},
    {"LateTitle",
     lessonWith("# Another title\n"),
     {"14:1: unexpected heading '# Another title'; use '#' only for the lesson title and '##' to "
      "start a page"}},
    {"SecondScenario",
     front + fenced("lockstep", "topic raft\n") + fenced("lockstep", "topic raft\n") +
         "## A page\n",
     {"11:1: this page already has a scenario; remove one, or start a new page"}},
    {"LateScenario",
     lessonWith("Words.\n\n" + fenced("lockstep", "topic raft\n")),
     {"16:1: the scenario is in the middle of a page; move it directly below the heading"}},
    {"EmptyScenario",
     lessonWith(fenced("lockstep", "\n")),
     {"14:1: the scenario is empty; start it with a topic, such as 'topic raft'"}},
    {"BlockInAList",
     lessonWith("- item\n\n  ```do\n  timeout S1\n  ```\n"),
     {"16:3: the 'do' block is inside a list or quote; move it to the left margin"}},
    {"DoAfterGoal",
     lessonWith(fenced("goal",
                       "text: T\nwhen: S1.term = 1\n"
                       "solution: timeout S1\n") +
                fenced("do", "timeout S1\n")),
     {"19:1: a 'do' block cannot follow a goal; start a new page"}},
    {"PredictionWithoutOutcome",
     lessonWith(fenced("ask", "role: predict\n" + asking)),
     {"14:1: the prediction has no outcome; add a ```do block after it"}},
    {"LinkElsewhere",
     lessonWith("See [this](http://example.org/a).\n"),
     {"14:12: unsupported link 'http://example.org/a'; use a full address that starts with "
      "https:// and has no spaces"}},
    {"ALinkAfterLettersOfSeveralBytes",
     lessonWith("Zwölf € 😀, [here](show:).\nä [b](x:1)\n\n- ü ![](a.png)\n"),
     {"14:19: the 'show:' link has no target; add one after the colon",
      "15:7: unsupported link 'x:1'; use an https:, show:, do:, term: or code: link",
      "17:9: the image has no alt text; describe it, as in ![description](file.png)"}},
    {"AFieldAfterLettersOfSeveralBytes",
     "---\nid: raft/a\ntitle: T\ntopic: raft\nminutes: 5\nsource: S\n"
     "misconceptions: [M1, fünf, six]\n---\n" +
         opening,
     {"7:22: invalid misconception 'fünf'; use an id such as M6",
      "7:28: invalid misconception 'six'; use an id such as M6"}},
    {"ALinkInAQuestionAfterLettersOfSeveralBytes",
     lessonWith(fenced("ask",
                       "kind: one\ntext: \"Größe € 😀 [x](x:1)\"\nchoices:\n"
                       "  - {text: ä, right: yes, feedback: \"ß [y](y:1)\"}\n"
                       "  - text: b\n    feedback: g\n")),
     {"16:22: unsupported link 'x:1'; use an https:, show:, do:, term: or code: link",
      "18:44: unsupported link 'y:1'; use an https:, show:, do:, term: or code: link"}},
    {"NoYamlAfterLettersOfSeveralBytes",
     lessonWith(fenced("ask", "kind: one\nrole: ä €: b\n")),
     {"16:10: unexpected colon; align this field with the others, or put the text in quotes"}},
    {"ALongTitleIsCutBetweenItsLetters",
     lessonWith("# " + std::string(37, 'a') + "äöü\n"),
     {"14:1: unexpected heading '# " + std::string(37, 'a') +
      "ä…'; use '#' only for the lesson title and '##' to start a page"}},
    {"LinkToNothing",
     lessonWith("Two words, [here](show:).\n"),
     {"14:19: the 'show:' link has no target; add one after the colon"}},
    {"SeveralAtOnce",
     lessonWith("[a](x:1)\nand [b](file:///etc/passwd)\n\n" +
                fenced("ask", "kind: many\ntext: T\n")),
     {"14:5: unsupported link 'x:1'; use an https:, show:, do:, term: or code: link",
      "15:9: unsupported link 'file:///etc/passwd'; use an https:, show:, do:, term: or code: link",
      "18:7: 'kind' cannot be 'many'; expected one, some, number, click, order, next, fill or "
      "mark"}},
    {"ARightChoiceWithAWrongReason",
     lessonWith(fenced("ask", asking + "    reason: wrong\n") +
                fenced("ask",
                       "kind: one\ntext: What?\nchoices:\n"
                       "  - text: a\n    right: yes\n    reason: wrong\n    feedback: f\n"
                       "  - text: b\n    reason: odd\n    feedback: g\n")),
     {"31:13: a choice cannot have both 'right: yes' and 'reason: wrong'; remove one",
      "34:13: 'reason' cannot be 'odd'; expected wrong"}},
    {"AReasonWhereNoneIsAsked",
     lessonWith(fenced("ask",
                       "kind: number\ntext: What?\nanswer: 3\notherwise: No.\nchoices:\n"
                       "  - value: 3\n    reason: wrong\n    feedback: f\n")),
     {"21:13: a question of kind number does not support reasons; remove 'reason:'"}},
    {"MistypedBlock",
     lessonWith(fenced("gaol", "text: T\n") + fenced("go", "x := 1\n")),
     {"14:1: unknown block type 'gaol'; did you mean goal?"}},
    {"CutOffInABlock",
     lessonWith("```do\ncrash S1\n"),
     {"14:1: unterminated block; close it with a ``` line"}},
    {"CutOffInAListing",
     lessonWith("~~~\ncrash S1\n"),
     {"14:1: unterminated block; close it with a ``` line"}},
};

INSTANTIATE_TEST_SUITE_P(Table, LessonReaderTells, ::testing::ValuesIn(wrongLessons),
                         [](const auto& one) { return one.param.name; });

}  // namespace
}  // namespace lockstep::lesson
