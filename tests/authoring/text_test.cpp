// SPDX-License-Identifier: GPL-3.0-or-later
// Edits of text: they touch nothing else, and nothing typed can break the file.
#include "fixture.h"

namespace lockstep::testing {
namespace {

using authoring::QuestionField;
using ::testing::HasSubstr;
using ::testing::Not;
using Kind = QuestionField::Kind;

std::string withCrlf(const std::string& text) {
    std::string result;
    for (const char c : text)
        c == '\n' ? result += "\r\n" : result += c;
    return result;
}

TEST_F(Authoring, EachEditChangesOnlyItsOwnBytes) {
    for (const bool isWindows : {false, true}) {
        const auto encode = [&](const std::string& text) {
            return isWindows ? "\xEF\xBB\xBF" + withCrlf(text) : text;
        };
        Document document = open(encode(handWritten));
        std::string expected = handWritten;
        const auto expectEdit = [&](const Document::Error& error, const char* old,
                                    const char* now) {
            EXPECT_EQ(error, "");
            expected = replaced(expected, old, now);
            EXPECT_EQ(document.bytes(), encode(expected));
        };
        expectEdit(document.setTitle("Week 4: votes"), "Elections", "\"Week 4: votes\"");
        const authoring::Stop::Text text = document.stop(0).texts[0];
        expectEdit(document.setText(text.slot, replaced(text.text, "Nobody", "No server")),
                   "Nobody", "No server");
        document.select(1);
        expectEdit(document.setStopTitle("Voting"), "The vote", "Voting");
        expectEdit(document.setHighlights({"S1"}), "yet\n", "yet\nhighlight: [S1]\n");
        expectEdit(document.setNotes(0, "Ask first."), "time out.\n",
                   "time out.\n\n```notes\nAsk first.\n```\n");
        expectEdit(document.setQuestionText({Kind::text, 0, 0}, "Who wins?"),
                   ">\n  Who will be\n  the leader?", "Who wins?");
        expectEdit(document.setQuestionText({Kind::feedback, 0, 0}, "No, two suffice"),
                   "Two of three, not three.", "No, two suffice");
        expectEdit(document.setQuestionText({Kind::choice, 0, 1}, "The first"), "S1 # the answer\n",
                   "The first # the answer\n  value: S1\n");
        expectEdit(document.addWrongChoice(0), "value: S1\n",
                   "value: S1\n- text: Another answer\n  feedback: \"\"\n");
        expectEdit(document.removeChoice(0, 2), "- text: Another answer\n  feedback: \"\"\n", "");
        EXPECT_EQ(errorsIn(document), "");
        while (document.canUndo())
            document.undo();
        EXPECT_EQ(document.bytes(), encode(handWritten));
        while (document.canRedo())
            document.redo();
        EXPECT_EQ(document.bytes(), encode(expected));
    }
}

TEST_F(Authoring, KeepsUtf16) {
    const auto encode = [](const std::string& ascii) {
        std::string bytes = "\xFF\xFE";
        for (const char c : ascii)
            (bytes += c) += '\0';
        return bytes;
    };
    Document document = open(encode(handWritten));
    EXPECT_EQ(document.setStopTitle("First"), "");
    EXPECT_EQ(document.bytes(), encode(replaced(handWritten, "##   Before ##", "## First")));
    EXPECT_EQ(document.setStopTitle("Café 🚀"), "");
    EXPECT_EQ(open(document.bytes()).stop(0).title, "Café 🚀");
}

// Retyping a text as it is changes nothing, and appending to it inserts only those bytes.
TEST_F(Authoring, BuiltInLessonsKeepTheirBytes) {
    for (const char* id : {"raft/lecture", "raft/election", "paxos/lecture", "clocks/lecture"}) {
        const std::string original = lesson::embeddedLessonFile(id).value().text;
        Document document = open(original);
        for (std::size_t index = 0; index < document.size(); ++index) {
            document.select(index);
            const authoring::Stop stop = document.stop(index);
            for (const authoring::Stop::Text& text : stop.texts) {
                ASSERT_EQ(document.setText(text.slot, text.text), "");
                ASSERT_EQ(document.bytes(), original);
                if (text.text.empty()) continue;
                ASSERT_EQ(document.setText(text.slot, text.text + " Xyzzy."), "");
                ASSERT_EQ(replaced(document.bytes(), " Xyzzy.", ""), original);
                document.undo();
            }
            for (std::size_t notes = 0; notes < stop.notes.size(); ++notes)
                ASSERT_EQ(document.setNotes(notes, stop.notes[notes]), "");
            for (std::size_t question = 0; question < stop.questions.size(); ++question) {
                ASSERT_EQ(document.setQuestionText({Kind::text, question, 0}, "Xyzzy"), "");
                EXPECT_EQ(document.stop(index).questions[question].text, "Xyzzy");
                EXPECT_EQ(document.stop(index).questions[question].explanation,
                          stop.questions[question].explanation);
                document.undo();
            }
            ASSERT_EQ(document.bytes(), original);
        }
    }
}

TEST_F(Authoring, TypedTextStaysText) {
    const std::vector<std::string> typed{"Note: it's \"quoted\" # not a comment",
                                         "## Not a page",
                                         "# Nor a title",
                                         "```do",
                                         "```",
                                         "~~~",
                                         "- ```ask",
                                         "---",
                                         "<script>",
                                         "<!-- open",
                                         "[a](nowhere)",
                                         "[a]: b",
                                         "null",
                                         "3.",
                                         "> 3",
                                         "{a: [b, c]}",
                                         "C:\\temp\\",
                                         "\\#",
                                         "&amp;",
                                         "*",
                                         "<ftp://host>",
                                         "| é → ü",
                                         "!tag"};
    for (const std::string& line : typed) {
        SCOPED_TRACE(line);
        Document document = open(handWritten);
        document.select(1);
        const std::string lines = "Above\n" + line + "\nBelow\n\n" + line;
        EXPECT_EQ(document.setTitle(line), "");
        EXPECT_EQ(document.setStopTitle(line), "");
        EXPECT_EQ(document.setText(document.stop(1).texts[0].slot, lines), "");
        EXPECT_EQ(document.setNotes(0, lines), "");
        EXPECT_EQ(document.addCallout("S1", line), "");
        for (const Kind kind : {Kind::text, Kind::explanation, Kind::choice, Kind::feedback})
            EXPECT_EQ(document.setQuestionText({kind, 0, 0}, line), "");

        const Document reopened = open(document.bytes());
        ASSERT_EQ(errorsIn(reopened), "");
        ASSERT_EQ(reopened.size(), 3U);
        const authoring::Stop stop = reopened.stop(1);
        EXPECT_EQ(stop.texts[0].text, lines);
        EXPECT_EQ(stop.notes[0], lines);
        const authoring::Stop::Question& question = stop.questions.at(0);
        for (const std::string& shown :
             {reopened.lesson().meta.title, stop.title, stop.emphasis.callouts.at(0).text,
              question.text, question.explanation, question.choices[0].text,
              question.choices[0].feedback})
            EXPECT_EQ(shown, line);
        EXPECT_TRUE(question.choices[1].isCorrect);
    }
}

TEST_F(Authoring, StudentsSeeTheEscapedCharacters) {
    Document document = open(handWritten);
    document.select(2);
    EXPECT_EQ(document.setText(0, "## Two\n```do\ncrash S1\n```\n**bold**"), "");
    const auto& prose = std::get<lesson::Prose>(document.lesson().pages[2].pieces.at(0));
    EXPECT_EQ(lesson::plainText(prose.nodes[0].children), "## Two ```do crash S1 ``` bold");
}

TEST_F(Authoring, TypingIsOneUndoStepPerField) {
    Document document = open(handWritten);
    for (const char* title : {"A", "Ab", "Abc"})
        document.setStopTitle(title);
    for (const char* notes : {"N", "No"})
        document.setNotes(0, notes);
    document.select(2);
    document.undo();
    EXPECT_EQ(document.selected(), 0U);
    EXPECT_EQ(document.stop(0).notes[0], "");
    EXPECT_EQ(document.stop(0).title, "Abc");
    document.undo();
    EXPECT_EQ(document.bytes(), handWritten);
    EXPECT_FALSE(document.canUndo());
}

TEST_F(Authoring, RemovingWhatWasAddedLeavesNoTrace) {
    Document document = open(handWritten);
    document.setNotes(0, "Hello");
    document.setHighlights({"S1", "cell/S1/1"});
    document.addCallout("S1", "One");
    document.addCallout("", "Two");
    EXPECT_EQ(document.setCallout(1, "2: two"), "");
    EXPECT_EQ(document.removeCallout(0), "");
    EXPECT_EQ(document.stop(0).emphasis.callouts.at(0).text, "2: two");
    document.removeCallout(0);
    document.setHighlights({});
    document.setNotes(0, " \n");
    EXPECT_EQ(document.bytes(), handWritten);
}

TEST_F(Authoring, RefusesEditsBeyondTheFormatsLimits) {
    Document document = open(handWritten);
    EXPECT_THAT(document.addCallout("S1", std::string(121, 'x')), HasSubstr("120"));
    EXPECT_THAT(document.setNotes(0, std::string(200'000, 'x')), HasSubstr("128 KiB"));
    document.select(1);
    EXPECT_THAT(document.removeChoice(0, 0), HasSubstr("fewer than two"));
    EXPECT_THAT(document.removeChoice(0, 1), HasSubstr("correct answer"));
    EXPECT_EQ(document.bytes(), handWritten);
    EXPECT_TRUE(Document::refusal("## No front matter\n"));
    EXPECT_TRUE(Document::refusal("---\ntitle: \xFF\n---\n"));
}

TEST_F(Authoring, ALectureBecomesAValidLesson) {
    Document document = open(lesson::embeddedLessonFile("raft/lecture").value().text);
    document.removeId();
    EXPECT_THAT(document.bytes(), Not(HasSubstr("raft/lecture")));
    EXPECT_EQ(document.setLecture(false), "");
    EXPECT_FALSE(document.lesson().meta.isLecture);
    EXPECT_EQ(errorsIn(document), "");
}

TEST_F(Authoring, AFileWithAScriptErrorCanBeRewordedButNotRearranged) {
    Document document = open(replaced(handWritten, "timeout S1", "explode S1"));
    EXPECT_EQ(document.setStopTitle("First"), "");
    const std::string above = document.bytes().substr(0, document.bytes().find("explode"));
    EXPECT_THAT(document.moveStop(1),
                HasSubstr("line " + std::to_string(countOf(above, "\n") + 1)));
}

}  // namespace
}  // namespace lockstep::testing
