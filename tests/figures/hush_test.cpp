// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/hush.h"

#include <gmock/gmock.h>

#include "figures/catalog.h"
#include "raft_run.h"
#include "support/lab.h"

namespace lockstep::figures {
namespace {

std::vector<std::string> wordsIn(const drawing::Figure& figure) {
    std::vector<std::string> words{figure.description.text};
    for (const drawing::Mark& mark : figure.marks) {
        words.push_back(mark.description.text);
        for (const drawing::Part& part : mark.parts)
            if (const auto* text = std::get_if<drawing::Text>(&part.shape))
                words.push_back(text->words);
    }
    return words;
}

TEST(Hush, ACountGoesWithItsClause) {
    EXPECT_EQ(withoutCounts("promised 1 of 2"), "promised");
    EXPECT_EQ(withoutCounts("term 1 · 1 of 4"), "term 1");
    EXPECT_EQ(withoutCounts("slot 1: x, 1 of 2 accepted"), "slot 1: x");
    EXPECT_EQ(withoutCounts("S3 is a candidate in term 1 with 1 of 3 votes. S4 is a follower."),
              "S3 is a candidate in term 1. S4 is a follower.");
    EXPECT_EQ(withoutCounts("Nothing is chosen yet: ballot 1.P1 has 1 of 2 acceptors"),
              "Nothing is chosen yet");
    EXPECT_EQ(withoutCounts("a follower of S1"), "a follower of S1");
    EXPECT_EQ(withoutCounts(""), "");
}

// What is left keeps its place, and the dots can still be counted.
TEST(Hush, APictureOfAnElectionDoesNotSayHowManyVotesItTakes) {
    testing::RaftRun run(5);
    run.play({"timeout S3"});
    const drawing::Figure whole = run.figure({900, 640});
    EXPECT_THAT(wordsIn(whole), ::testing::Contains("1 of 3 votes"));
    drawing::Figure hushed = whole;
    const FigureCatalog figures = allFigures();
    figures.find("raft")->hush(hushed);
    EXPECT_THAT(wordsIn(hushed), ::testing::Each(::testing::Not(::testing::HasSubstr(" of 3"))));
    ASSERT_EQ(hushed.marks.size(), whole.marks.size());
    for (std::size_t i = 0; i < whole.marks.size(); ++i)
        EXPECT_EQ(hushed.marks[i].place, whole.marks[i].place);
    EXPECT_NE(drawing::findMark(hushed, "votes/S3"), nullptr);
}

// What a picture says of a run, and what is left while a question is open.
struct Words {
    std::vector<std::string> whole;
    std::vector<std::string> hushed;
};

Words wordsOf(const std::string& topic, const std::string& head, const std::string& lines) {
    lockstep::testing::Lab lab("topic " + topic + '\n' + head);
    lab.plays(lines);
    const FigureCatalog catalog = allFigures();
    const TopicFigures& figures = *catalog.find(topic);
    drawing::Figure figure = figures.figure(lab.timeline().moment(), {{900, 640}, false});
    Words words{wordsIn(figure), {}};
    figures.hush(figure);
    words.hushed = wordsIn(figure);
    return words;
}

// Said of the whole picture, and not of the hushed one.
void expectHushed(const Words& words, const std::string& text) {
    const auto says = ::testing::Contains(::testing::HasSubstr(text));
    EXPECT_THAT(words.whole, says);
    EXPECT_THAT(words.hushed, ::testing::Not(says));
}

TEST(Hush, ARingDoesNotCountItsPoints) {
    const Words words = wordsOf("ring", "servers 3\nvnodes 5\nkeys 100\n", "add S4");
    expectHushed(words, "20 points");
    expectHushed(words, "theory");
    expectHushed(words, "fullest / mean");
    EXPECT_THAT(words.hushed, ::testing::Contains("S4"));
}

TEST(Hush, ARingHasNamesAtItsPointsAndNoOwners) {
    lockstep::testing::Lab lab("topic ring\nservers a b c\nvnodes 1\nkeys 6\n");
    const FigureCatalog catalog = allFigures();
    const TopicFigures& ring = *catalog.find("ring");
    drawing::Figure figure = ring.figure(lab.timeline().moment(), {{900, 640}, false});
    ring.hush(figure);
    const drawing::Mark* key = drawing::findMark(figure, "key/k1");
    const drawing::Mark* points = drawing::findMark(figure, "points");
    ASSERT_TRUE(key && points);
    EXPECT_EQ(key->parts.front().style.fill, drawing::Ink::muted);
    std::vector<std::string> names;
    for (const drawing::Part& part : points->parts)
        if (const auto* text = std::get_if<drawing::Text>(&part.shape))
            names.push_back(text->words);
    EXPECT_THAT(names, ::testing::UnorderedElementsAre("a", "b", "c"));
}

TEST(Hush, RetriesAreLeftToBeCounted) {
    const Words words = wordsOf("retry", "attempts 3\nbase 10 ms\n", "down\ncall\nrun 1 s");
    expectHushed(words, "attempts 3");
    expectHushed(words, "At most");
    EXPECT_THAT(words.hushed, ::testing::Contains("call 1"));
    expectHushed(wordsOf("retry", "attempts 3\nlayers 2\nbase 10 ms\n", "down\ncall"),
                 "9 attempts");
}

}  // namespace
}  // namespace lockstep::figures
