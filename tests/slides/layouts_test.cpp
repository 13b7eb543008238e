// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "drawing/legibility.h"
#include "drawing/slide_page.h"
#include "lesson/reader.h"
#include "session/presentation/presentation_controller.h"
#include "slides/renderer.h"

namespace lockstep::slides {
namespace {

class SlideLayouts : public ::testing::Test {
protected:
    std::vector<Slide> deckOf(const std::string& pages) {
        lesson::Reading reading = lesson::readLesson(
            "deck.md",
            "---\nid: raft/deck\ntitle: Deck\ntopic: raft\nminutes: 3\nsource: none\n---\n\n"
            "```lockstep\ntopic raft\nservers 3\n```\n\n" +
                pages);
        const auto slides = slidesOf(lesson::stopsOf(reading.lesson, catalog, reading.faults));
        for (const Fault& fault : reading.faults)
            ADD_FAILURE() << fault.message;
        renderer.prepare(slides);
        return renderer.arrange(slides, "Consensus");
    }
    static std::string pageWith(const std::string& view, const std::string& text) {
        return "## Title " + std::to_string(view.size() + text.size()) + "\n\n```view\n" + view +
               "\n```\n\n" + text + "\n\n";
    }
    static std::string sentences(int count) {
        std::string text;
        for (int i = 0; i < count; ++i)
            text += "The leader sends a heartbeat to every follower. ";
        return text;
    }
    static drawing::Text lastRun(const drawing::Figure& page, const char* key) {
        const drawing::Mark* mark = findMark(page, key);
        if (!mark) return {};
        drawing::Text run = std::get<drawing::Text>(mark->parts.back().shape);
        run.at = run.at + mark->place;
        return run;
    }

    const Catalog catalog = allTopics();
    const figures::FigureCatalog diagrams = figures::allFigures();
    Renderer renderer{
        diagrams, {.size = drawing::slideSize, .isSlide = true}, [](const std::string&) {
            return std::make_shared<const drawing::Bitmap>(drawing::Bitmap{"", "png", {400, 300}});
        }};
};

// Lessons that were checked against this size must keep passing `check --strict`.
TEST_F(SlideLayouts, TheStandardPlacementHasTheSizeThatTopicsAreDesignedFor) {
    EXPECT_EQ(standardPlacement(drawing::slideSize).diagramSize(), figures::slideDiagramSize);
    EXPECT_DOUBLE_EQ(standardLabelPoints * figures::slideMinScale, minLabelPoints);
}

TEST_F(SlideLayouts, TheTextDecidesUnlessTheAuthorDoes) {
    const auto deck =
        deckOf(pageWith("panels: [logs]", sentences(1)) + pageWith("panels: [logs]", sentences(5)) +
               pageWith("layout: beside", sentences(1)) + pageWith("layout: wide", sentences(4)));
    std::vector<bool> isBeside;
    for (const Slide& slide : deck)
        isBeside.push_back(slide.placement->hasFullHeightColumn());
    ASSERT_THAT(isBeside, ::testing::ElementsAre(false, true, true, false));
    EXPECT_EQ(deck[0].placement->labelPoints, 18);
}

TEST_F(SlideLayouts, LongTextSplitsBetweenSentencesAndTheTitleAndNumberStayInPlace) {
    const auto deck = deckOf(pageWith("panels: [cluster]", sentences(1)) +
                             pageWith("panels: [cluster]", sentences(17)) +
                             pageWith("layout: text", sentences(2)));
    const drawing::Figure first = renderer.draw(deck.at(0)).front();
    int number = 0;
    for (const Slide& slide : deck) {
        for (const drawing::Figure& page : renderer.draw(slide)) {
            EXPECT_EQ(lastRun(page, "slide-number/1").words, std::to_string(++number));
            EXPECT_EQ(lastRun(page, "slide-footer/1").words, "Consensus");
            for (const char* key : {"slide-title/1", "slide-number/1"})
                EXPECT_EQ(lastRun(page, key).at, lastRun(first, key).at);
            EXPECT_EQ(lastRun(page, "slide-title/1").size,
                      1.5 * lastRun(page, "slide-text/1").size);
            EXPECT_THAT(lastRun(page, "slide-text/1").words, ::testing::EndsWith("."));
        }
    }
    EXPECT_GT(number, 4);
    EXPECT_NEAR(lastRun(first, "slide-title/1").at.x, 0.06 * first.size.width, 1);
}

TEST_F(SlideLayouts, APollKeepsItsDiagramInPlaceAndShowsBothRoundsOfVotes) {
    auto deck = deckOf(pageWith("panels: [cluster]",
                                "```ask\nkind: one\ntext: Who leads?\nchoices:\n"
                                "  - {text: Nobody, right: yes, feedback: Correct.}\n"
                                "  - {text: S1, feedback: Look again.}\nexplain: " +
                                    sentences(4) + "\n```"));
    ASSERT_EQ(deck.size(), 2U);
    EXPECT_EQ(deck[0].placement, deck[1].placement);
    session::Votes votes;
    votes.rounds[0] = {12, 999};
    votes.rounds[1] = {30, 0};
    for (Slide& slide : deck) {
        addVotes(slide, votes);
        const drawing::Figure page = renderer.draw(slide).front();
        EXPECT_EQ(lastRun(page, "slide-votes/1").words, "12 → 30");
        EXPECT_EQ(lastRun(page, "slide-votes/2").words, "999 → 0");
        EXPECT_THAT(legibilityProblems(page, 16), ::testing::IsEmpty());
    }
}

TEST_F(SlideLayouts, AnAddedTitleSlideDoesNotChangeTheNumbers) {
    auto deck = deckOf(pageWith("layout: text", "One.") + pageWith("layout: text", "Another."));
    EXPECT_EQ(deck.back().number, 2U);
    deck.insert(deck.begin(), titleSlide("Consensus", "Week 3"));
    EXPECT_EQ(renderer.arrange(deck, {}).back().number, 2U);
}

TEST_F(SlideLayouts, PollChoicesStandApartFromTheQuestion) {
    const Placement poll = pollPlacement(drawing::slideSize, 80);
    EXPECT_GE(poll.text.y - poll.question.bottom(), bodyPoints);
    EXPECT_LE(poll.text.bottom(), footerArea(drawing::slideSize).y);
}

TEST_F(SlideLayouts, AnImageFillsItsSlideAndATitleSlideHasNoNumber) {
    auto deck = deckOf(pageWith("layout: title", "Week 3") +
                       pageWith("layout: image", "![A rack](rack.png)"));
    const drawing::Figure cover = renderer.draw(deck.at(0)).front();
    EXPECT_EQ(cover.marks.front().textBox.role, drawing::TextRole::deckTitle);
    EXPECT_EQ(findMark(cover, "slide-number/1"), nullptr);

    EXPECT_EQ(lastRun(renderer.draw(deck.at(1)).front(), "slide-text/1").words, "A rack");
    deck[1].blocks.back().nodes.at(0).children.at(0).image = std::make_shared<std::string>();
    const drawing::Figure page = renderer.draw(deck[1]).front();
    ASSERT_EQ(page.marks.size(), 1U);
    EXPECT_EQ(std::get<drawing::Box>(page.marks[0].parts[0].shape).rect,
              (drawing::Rect{160, 0, 960, 720}));
}

}  // namespace
}  // namespace lockstep::slides
