// SPDX-License-Identifier: GPL-3.0-or-later
// The sessions, comparisons, figure and lecture that 0.6.0 saved show what they showed then.
#include <gmock/gmock.h>

#include <algorithm>

#include "builder/compose.h"
#include "builder/document_file.h"
#include "deck_import/convert.h"
#include "lesson/checker.h"
#include "lesson/images.h"
#include "lesson/reader.h"
#include "lesson/run.h"
#include "released/linked_deck.h"
#include "session/compare/compare_controller.h"
#include "session/run/fact_table.h"
#include "support/paths.h"

namespace lockstep::released {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

class DocumentsOf060 : public ::testing::Test {
protected:
    static std::string pathOf(const std::string& name) {
        return (testing::sourceFolder() / "tests/compat/0.6.0" / name).string();
    }
    static std::string textOf(const std::string& name) { return testing::readFile(pathOf(name)); }

    std::shared_ptr<Timeline> playSession(const std::string& name) const {
        std::vector<Fault> errors;
        auto run = lesson::playScript({textOf(name + ".session.lockstep"), {}}, catalog, errors);
        EXPECT_THAT(errors, IsEmpty());
        return run;
    }
    static std::string factOf(const Timeline& run, const std::string& name) {
        const session::FactTable facts(run.moment());
        const session::FactRow* row = facts.find(name);
        return row ? row->value : "no such fact";
    }

    // These check the file as it opens after being saved again, too.
    void openComparison(const std::string& name) {
        session::CompareController first(catalog);
        ASSERT_EQ(first.openText(textOf(name + ".lockstep-compare"), name), "");
        ASSERT_EQ(compare.openText(first.text(), name), "");
    }
    builder::Document openFigure() const {
        std::vector<Fault> errors;
        auto read = builder::readDocument(textOf("election.lockstep-figure"), catalog, errors);
        if (read) read = builder::readDocument(builder::writeDocument(*read), catalog, errors);
        EXPECT_THAT(errors, IsEmpty());
        return std::move(read).value_or(builder::Document());
    }

    static std::string wordsIn(const drawing::Figure& figure) {
        std::string words;
        for (const drawing::Mark& mark : figure.marks) {
            for (const drawing::Part& part : mark.parts)
                if (const auto* text = std::get_if<drawing::Text>(&part.shape))
                    words += text->words;
        }
        return words;
    }

    const Catalog catalog = allTopics();
    session::CompareController compare{catalog};
};

// tests/script/released_test.cpp checks all the facts at the end of each session.
TEST_F(DocumentsOf060, OnlyTheServerThatIsNoBackupTakesRequests) {
    const auto run = playSession("backup");
    ASSERT_NE(run, nullptr);
    EXPECT_EQ(run->branches().size(), 2U);
    EXPECT_EQ(lesson::positionOf(*run).branch, 1);
    EXPECT_EQ(run->step(), 41U);
    EXPECT_EQ(factOf(*run, "backup.a"), "yes");
    EXPECT_EQ(factOf(*run, "backup.b"), "no");
    EXPECT_EQ(factOf(*run, "backup.c"), "yes");
    EXPECT_THAT(factOf(*run, "picks"), ::testing::EndsWith("c b b b b"));
}

TEST_F(DocumentsOf060, OneBranchIgnoresClientErrorsAndTheOtherCountsThem) {
    const auto run = playSession("ignored-errors");
    ASSERT_NE(run, nullptr);
    ASSERT_EQ(run->branches().size(), 2U);
    EXPECT_EQ(lesson::positionOf(*run).branch, 1);
    EXPECT_EQ(run->step(), 21U);
    EXPECT_EQ(factOf(*run, "state"), "closed");
    EXPECT_EQ(factOf(*run, "bad-requests"), "5");
    EXPECT_EQ(factOf(*run, "openings"), "0");
    lesson::moveTo(*run, {0, 25});
    EXPECT_EQ(factOf(*run, "state"), "open");
}

TEST_F(DocumentsOf060, AComparisonOpensAtItsCursor) {
    ASSERT_NO_FATAL_FAILURE(openComparison("trip-rules"));
    EXPECT_FALSE(compare.comparison().showsSweep);
    EXPECT_DOUBLE_EQ(compare.lanes().position(), 23'490);
    EXPECT_DOUBLE_EQ(compare.lanes().length(), 30'000);
    ASSERT_EQ(compare.lanes().all().size(), 2U);
    const Timeline& window = compare.lanes().timeline(0);
    EXPECT_EQ(std::stoi(factOf(window, "passed")) + std::stoi(factOf(window, "rejected")), 47);
    EXPECT_EQ(compare.verdict().columns.at(0), "Wasted");
    EXPECT_EQ(compare.verdict().rows.at(0).cells.at(0).text, "5");
    EXPECT_EQ(compare.verdict().rows.at(1).cells.at(0).text, "3");
}

TEST_F(DocumentsOf060, ASweepOpensOnItsTabWithTheSameMedians) {
    ASSERT_NO_FATAL_FAILURE(openComparison("trip-rules"));
    const std::vector<experiment::Lane> lanes = compare.comparison().lanes;
    ASSERT_NO_FATAL_FAILURE(openComparison("wait-sweep"));
    EXPECT_TRUE(compare.comparison().showsSweep);
    EXPECT_EQ(compare.comparison().lanes, lanes);
    EXPECT_EQ(compare.comparison().sweep.seeds, 10U);
    ASSERT_EQ(compare.comparison().sweep.values.size(), 10U);
    EXPECT_EQ(compare.comparison().sweep.values.back(), "6 s");
    ASSERT_NE(compare.sweep(), nullptr);
    compare.sweep()->work();
    compare.tick(1);
    std::vector<double> medians;
    for (const experiment::PlotSeries& series : compare.plot().series) {
        if (series.kind == experiment::SeriesKind::points) medians.push_back(series.points.at(9).y);
    }
    EXPECT_THAT(medians, ElementsAre(5, 3));
}

TEST_F(DocumentsOf060, AFigureKeepsWhatWasHiddenLabeledAndDragged) {
    builder::Document document = openFigure();
    ASSERT_EQ(document.frames.size(), 3U);
    EXPECT_EQ(document.frames[0].at.step, 7U);
    EXPECT_EQ(document.frames[1].at.step, 19U);
    EXPECT_EQ(document.frames[2].at.step, 41U);
    const figures::FigureCatalog topics = figures::allFigures();
    const builder::Composition drawn = compose(document, *topics.find("raft"));
    EXPECT_THAT(drawn.missing, IsEmpty());
    const auto hasItem = [](const char* id) {
        return Contains(Field(&builder::FrameItem::item, id));
    };
    for (const builder::PlacedFrame& frame : drawn.frames) {
        EXPECT_THAT(frame.items, Not(hasItem("server/S1")));
        EXPECT_THAT(frame.items, hasItem("server/S2"));
    }

    const builder::PlacedFrame& crash = drawn.frames.at(1);
    EXPECT_THAT(crash.items, Not(hasItem("packet/18")));
    EXPECT_THAT(crash.items, hasItem("packet/19"));
    const auto heartbeat =
        std::ranges::find(crash.labels, "packet/19/label", &builder::PlacedLabel::key);
    ASSERT_NE(heartbeat, crash.labels.end());
    EXPECT_THAT(heartbeat->lines, ElementsAre("Heartbeat"));
    EXPECT_EQ(heartbeat->offset, (drawing::Point{-1, -13}));
    EXPECT_THAT(crash.labels, Contains(::testing::AllOf(
                                  Field(&builder::PlacedLabel::key, "server/S3/label"),
                                  Field(&builder::PlacedLabel::lines, ElementsAre("power cut")))));

    EXPECT_THAT(document.frames[2].callouts,
                ElementsAre(figures::Callout{"server/S4", "New leader"}));
    EXPECT_EQ(drawn.frames.at(2).callouts.at(0).offset, (drawing::Point{51, 46}));
    EXPECT_THAT(wordsIn(drawn.figure), HasSubstr("New leader"));
}

TEST_F(DocumentsOf060, ADeckConvertsToTheSameSlides) {
    const deck_import::Conversion converted =
        deck_import::convertDeck(pathOf("deck/deck.md"), "raft", "images");
    ASSERT_EQ(converted.error, "");
    // The figure was added to the lecture afterward.
    const std::string lecture = textOf("deck/week3.md");
    EXPECT_EQ(converted.lecture, lecture.substr(0, lecture.find("\n## Raft\n")));
}

TEST_F(DocumentsOf060, ALectureKeepsItsTableNotesStepsFormulaAndImage) {
    const lesson::CheckResult checked = lesson::check({pathOf("deck/week3.md")}, {}, catalog);
    EXPECT_EQ(checked.lessons, 1U);
    EXPECT_THAT(checked.faults, IsEmpty());
    EXPECT_THAT(checked.warnings, IsEmpty());

    const lesson::LessonFile file = lesson::openPaths({pathOf("deck/week3.md")}).lessons.at(0);
    lesson::Lesson read = lesson::readLesson(file).lesson;
    EXPECT_THAT(loadImages(read, file), IsEmpty());
    EXPECT_EQ(
        std::get<lesson::Prose>(read.pages.at(2).pieces.at(0)).nodes.back().children.at(1).target,
        "\\lfloor n/2 \\rfloor + 1");
    LinkedDeck talk(read);
    slides::LiveDeck& deck = talk.deck();
    EXPECT_THAT(talk.errors(), IsEmpty());
    ASSERT_EQ(deck.count(), 4U);
    deck.layOut({});
    EXPECT_TRUE(deck.slide().isCover());
    EXPECT_THAT(wordsIn(deck.page()), HasSubstr("CS 600, week 3"));

    deck.goToNumber(2);
    EXPECT_THAT(wordsIn(deck.page()), HasSubstr("Crashes tolerated321532743"));
    EXPECT_EQ(deck.slide().notes, "Ask why four servers are no better than three.");

    deck.goToNumber(3);
    EXPECT_THAT(wordsIn(deck.page()), HasSubstr("A majority is"));
    for (const char* item : {"increments its term", "votes for itself", "RequestVote"}) {
        EXPECT_THAT(wordsIn(deck.page()), Not(HasSubstr(item)));
        ASSERT_TRUE(deck.turnPage(1));
        EXPECT_THAT(wordsIn(deck.page()), HasSubstr(item));
    }
    EXPECT_FALSE(deck.turnPage(1));

    deck.goToNumber(4);
    int images = 0;
    for (const drawing::Mark& mark : deck.page().marks) {
        for (const drawing::Part& part : mark.parts)
            images += part.bitmap ? 1 : 0;
    }
    EXPECT_EQ(images, 1);
}

}  // namespace
}  // namespace lockstep::released
