// SPDX-License-Identifier: GPL-3.0-or-later
// The picture: each pick with what was compared, the requests where they are, nothing outside or
// upon each other, at every policy and size.
#include <gmock/gmock.h>

#include <set>

#include "balance/world.h"
#include "drawing/bounds.h"
#include "drawing/legibility.h"
#include "drawing/motion.h"
#include "drawing/spoilers.h"
#include "figures/view.h"
#include "support/lab.h"

namespace lockstep::balance {
namespace {

using drawing::Figure;
using drawing::Mark;
using ::testing::HasSubstr;
using testing::Lab;

Figure figureOf(Lab& lab, const figures::View& view = {}) {
    static const figures::FigureCatalog catalog = figures::allFigures();
    return buildFigure(*catalog.find("balance"), lab.timeline().moment(), view);
}

std::string wordsOf(const Figure& figure, const std::string& id) {
    const Mark* mark = drawing::findMark(figure, id);
    if (!mark) return "there is no " + id;
    std::string text;
    for (const drawing::Part& part : mark->parts) {
        const auto* words = std::get_if<drawing::Text>(&part.shape);
        if (words) text += (text.empty() ? "" : "|") + words->words;
    }
    return text;
}

drawing::Rect rectOf(const Mark& mark) {
    drawing::Rect rect;
    for (const drawing::Part& part : mark.parts)
        rect = drawing::united(rect, drawing::boundsOf(part));
    return drawing::moved(rect, mark.place);
}

void expectTidy(const Figure& figure, const std::string& what) {
    const drawing::Rect page{-0.5, -0.5, figure.size.width + 1, figure.size.height + 1};
    std::set<std::string> ids;
    for (const Mark& mark : figure.marks) {
        EXPECT_TRUE(ids.insert(mark.id.key()).second) << mark.id.key() << " twice: " << what;
        EXPECT_TRUE(drawing::contains(page, rectOf(mark))) << mark.id.key() << " outside: " << what;
    }
    EXPECT_THAT(drawing::legibilityProblems(figure, 0), ::testing::IsEmpty()) << what;
}

// SCENARIOS D3.9, as the picture tells it.
TEST(BalanceFigure, SmoothWeightsAreSeenBeforeAndAfter) {
    Lab lab("topic balance\nservers a:5 b:1 c:1\npolicy smooth-weighted-round-robin\n");
    lab.plays("request");
    EXPECT_EQ(wordsOf(figureOf(lab), "score/a"), "a|0 + 5 = 5|highest");
    EXPECT_EQ(wordsOf(figureOf(lab), "score/b"), "b|0 + 1 = 1");
    lab.plays("request\nrequest");
    EXPECT_EQ(wordsOf(figureOf(lab), "score/a"), "a|−4 + 5 = 1");
    EXPECT_EQ(wordsOf(figureOf(lab), "score/b"), "b|2 + 1 = 3|highest");
    EXPECT_THAT(wordsOf(figureOf(lab), "decision"), HasSubstr("Then b: 3 − 7 (total weight) = −4"));
    lab.plays("flaw own-weight on\nrequest");
    EXPECT_THAT(wordsOf(figureOf(lab), "decision"), HasSubstr("Then a: 6 − 5 (own weight) = 1"));
}

TEST(BalanceFigure, EachOpenRequestIsAConnection) {
    Lab lab("topic balance\nservers a b\nlabel b Backup\n");
    lab.plays("burst 5");
    const Figure figure = figureOf(lab);
    EXPECT_EQ(drawing::findMark(figure, "link/a")->parts.size(), 3U);
    EXPECT_EQ(wordsOf(figure, "connections/b"), "2 open");
    EXPECT_EQ(wordsOf(figure, "server/b"), "Backup|busy");
}

TEST(BalanceFigure, TheCardShowsWhatTheLoadBalancerBelieves) {
    Lab lab("topic balance\nservers a b\npolicy least-connections\nflaw stale-counts on\n");
    lab.plays("burst 4");
    EXPECT_EQ(wordsOf(figureOf(lab), "score/a"), "a|0 open");
    EXPECT_EQ(wordsOf(figureOf(lab), "connections/a"), "2 open");
}

TEST(BalanceFigure, AnOpenQuestionHidesWhichServerIsSlow) {
    Lab lab("topic balance\nservers a b\nservice 100 ms\n");
    lab.plays("slow b x4");
    EXPECT_EQ(wordsOf(figureOf(lab), "server/b"), "b|slow ×4");
    EXPECT_THAT(wordsOf(figureOf(lab), "requests/b"), HasSubstr("400 ms"));
    const Figure asking = figureOf(lab, {.hiddenFacts = {drawing::everyFact}});
    EXPECT_EQ(wordsOf(asking, "server/b"), "b|idle");
    EXPECT_EQ(wordsOf(asking, "requests/b"), wordsOf(asking, "requests/a"));
}

TEST(BalanceFigure, APickShowsItsCandidates) {
    Lab lab("topic balance\nservers a b c d\npolicy two-choices\n");
    lab.plays("burst 3\nrequest");
    const Figure figure = figureOf(lab);
    int drawn = 0;
    int won = 0;
    for (const char* server : {"a", "b", "c", "d"}) {
        const std::string words = wordsOf(figure, std::string("score/") + server);
        drawn += !words.ends_with("not sampled");
        won += words.ends_with("fewest");
    }
    EXPECT_EQ(drawn, 2);
    EXPECT_EQ(won, 1);
}

// What counts for a part only says so where it is compared.
TEST(BalanceFigure, SlowStartIsSeenInWhatIsCompared) {
    const auto cellOf = [](const std::string& policy) {
        Lab lab("topic balance\nservers a b\nslow-start 10 s\npolicy " + policy + '\n');
        lab.plays("down b\nburst 30\nup b\nburst 3");
        expectTidy(figureOf(lab), policy);
        return wordsOf(figureOf(lab), "score/b");
    };
    EXPECT_EQ(cellOf("least-connections"), "b|2 open, 10% warm|fewest");
    EXPECT_EQ(cellOf("two-choices"), "b|2 open, 10% warm|fewest");
    EXPECT_EQ(cellOf("weighted-least-connections"), "b|2 open ÷ 0.1|lowest");
    EXPECT_EQ(cellOf("ewma"), "b|no data, 10% warm|lowest");
}

TEST(BalanceFigure, WhoIsNextInTurnIsNext) {
    Lab lab("topic balance\nservers a b c\nslow-start 10 s\n");
    lab.plays("down b\ndown c\nup b\nup c");
    for (int i = 0; i < 40; ++i) {
        std::string next;
        for (const char* server : {"a", "b", "c"}) {
            const std::string words = wordsOf(figureOf(lab), std::string("score/") + server);
            if (words.ends_with("next pick")) next = server;
        }
        lab.plays("request");
        const std::string picks = lab.fact("picks");
        // Who has it twice in a row is shown with its turn.
        if (!next.empty())
            EXPECT_EQ(picks.substr(picks.size() - 1), next) << picks;
        else
            EXPECT_EQ(picks.substr(picks.size() - 1), picks.substr(picks.size() - 3, 1));
    }
}

TEST(BalanceFigure, AnOpenQuestionHidesWhoIsNext) {
    Lab lab("topic balance\nservers a b c\n");
    lab.plays("request");
    EXPECT_EQ(wordsOf(figureOf(lab), "score/b"), "b|next pick");
    EXPECT_THAT(wordsOf(figureOf(lab), "requests/a"), HasSubstr("100%"));
    const Figure asking = figureOf(lab, {.hiddenFacts = {drawing::everyFact}});
    EXPECT_THAT(wordsOf(asking, "score/b"), ::testing::Not(HasSubstr("next")));
    EXPECT_EQ(wordsOf(asking, "score/a"), "a|current pick");
    EXPECT_THAT(wordsOf(asking, "requests/a"), ::testing::Not(HasSubstr("100%")));
}

TEST(BalanceFigure, TheCardShowsProgressTowardAHealthThreshold) {
    Lab lab("topic balance\nservers a b c\nhealth-check 2 s\n");
    lab.plays("crash b\nrun 5 s");
    EXPECT_EQ(wordsOf(figureOf(lab), "score/b"), "b|2/3 checks failed");
    lab.plays("run 2 s\nrestart b\nrun 2 s");
    EXPECT_EQ(wordsOf(figureOf(lab), "score/b"), "b|1/2 checks passed");
}

// The narration names only twelve servers, and seeking replays earlier steps without it.
TEST(BalanceFigure, EveryScoreIsShownAfterSteppingBack) {
    Lab lab("topic balance\nservers 14\npolicy least-connections\n");
    lab.plays("burst 14\nrequest\nrequest");
    ASSERT_TRUE(lab.timeline().back());
    const Figure figure = figureOf(lab, {.caption = false, .panels = {"servers"}});
    EXPECT_EQ(wordsOf(figure, "score/S1"), "S1|1 open|fewest");
    EXPECT_EQ(wordsOf(figure, "score/S14"), "S14|1 open");
}

// A request that failed and went on lies where it is now, and its failure is seen.
TEST(BalanceFigure, ARequestThatWentOnIsOpenAndAFailure) {
    for (const char* service : {"", "service 1 s\n"}) {
        Lab lab(std::string("topic balance\nservers a b c\nnext-server on\n") + service);
        lab.plays("burst 3\ncrash a");
        const Figure figure = figureOf(lab);
        EXPECT_EQ(drawing::findMark(figure, "request/1")->of, drawing::ItemId("server", "b"));
        EXPECT_EQ(drawing::findMark(figure, "request/1/at/a")->description.text,
                  "Request 1 failed at a and was retried on another server.");
        lab.plays("crash b");
        expectTidy(figureOf(lab), "twice failed");
        lab.plays("crash c");
        EXPECT_EQ(drawing::findMark(figureOf(lab), "request/1")->description.text,
                  "Request 1 failed.");
        expectTidy(figureOf(lab), "lost");
    }
}

TEST(BalanceFigure, ARequestLiesWhereItIs) {
    Lab lab("topic balance\nservers a b\nqueue 2\n");
    EXPECT_EQ(wordsOf(figureOf(lab), "next"), "request 1");
    lab.plays("burst 3");
    Figure figure = figureOf(lab);
    EXPECT_EQ(drawing::findMark(figure, "request/1")->of, drawing::ItemId("server", "a"));
    EXPECT_EQ(drawing::findMark(figure, "request/3")->description.text,
              "Request 3 is waiting at a.");
    lab.plays("finish 1");
    figure = figureOf(lab);
    EXPECT_EQ(drawing::findMark(figure, "request/1")->description.text, "Request 1 finished.");
    lab.plays("request");
    EXPECT_EQ(drawing::findMark(figureOf(lab), "request/1"), nullptr);
}

TEST(BalanceFigure, WhatComesByItselfFlies) {
    Lab lab("topic balance\nservers a b\nservice 100 ms\narrivals 5\n");
    lab.timeline().stepClock();
    const Figure figure = figureOf(lab);
    const Mark* request = drawing::findMark(figure, "sent/1");
    ASSERT_TRUE(request && request->flight);
    const auto start = drawing::placeAt(*request, figure.time);
    const auto end = drawing::placeAt(*request, figure.time + 25'000);
    EXPECT_GT(end.x, start.x + 50);
}

// How much of the request's ink a cell has, from 0 to 1.
double shadeOf(const Figure& figure, const std::string& server) {
    return drawing::findMark(figure, "server/" + server)->parts.front().style.fill.mix;
}

TEST(BalanceFigure, OfAThousandServersEachIsACellAsDeepAsItIsBusy) {
    Lab lab(
        "topic balance\nservers 1000\npolicy random\narrivals 10000\nservice 1 s\n"
        "workers 100\n");
    lab.plays("run 500 ms\ncrash S3\nrequest");
    const Figure figure = figureOf(lab, {.size = {1920, 1080}});
    const World& world = lab.timeline().world().as<World>();
    for (std::uint16_t i = 3; i < 1000; ++i) {
        const std::uint64_t open = world.servers[i].conns;
        const double wanted = std::min(1.0, static_cast<double>(open * 1000) / (2.0 * world.open));
        EXPECT_NEAR(shadeOf(figure, "S" + std::to_string(i + 1)), wanted, 0.07) << open;
    }
    EXPECT_EQ(drawing::findMark(figure, "server/S3")->parts.back().key, "out");
    EXPECT_EQ(drawing::findMark(figure, "headings")->description.text,
              "Each cell is a server. Its shade shows how many requests it has open.");
}

TEST(BalanceFigure, AmongAThousandThePickIsNamedAndACellAnswers) {
    Lab lab("topic balance\nservers 1000\npolicy round-robin\n");
    lab.plays("burst 641\nrequest");
    const Figure figure = figureOf(lab, {.size = {1920, 1080}});
    EXPECT_EQ(wordsOf(figure, "picked-name"), "S642: 1 open");
    const Mark* cell = drawing::findMark(figure, "server/S7");
    const drawing::Point middle = rectOf(*cell).center();
    EXPECT_EQ(drawing::markAt(figure, middle, figure.time, 6), cell);
    const drawing::Point picked = rectOf(*drawing::findMark(figure, "server/S642")).center();
    EXPECT_EQ(drawing::markAt(figure, picked, figure.time, 6)->id,
              drawing::ItemId("server", "S642"));
    EXPECT_LT(figure.marks.size(), 1080U) << "requests in flight are not drawn one by one";
}

TEST(BalanceFigure, IsTidyAtEveryPolicyAndSize) {
    for (const char* policy :
         {"random", "round-robin", "weighted-round-robin", "smooth-weighted-round-robin",
          "dynamic-weighted-round-robin", "least-connections", "weighted-least-connections",
          "two-choices", "ewma", "source-hash", "ring-hash", "bounded-hash", "maglev"}) {
        for (const char* servers : {"1", "3", "9", "40", "300", "1000"}) {
            Lab lab(std::string("topic balance\nservers ") + servers + "\npolicy " + policy +
                    "\nservice 10..300 ms\narrivals 40\nqueue 3\nerrors 10 %\n");
            for (const char* lines : {"", "run 1 s", "slow S1 x5\ncrash S1", "burst 20"}) {
                lab.plays(lines);
                for (const drawing::Size size :
                     {drawing::Size{370, 480}, {626, 460}, {960, 640}, {1920, 1080}})
                    expectTidy(figureOf(lab, {.size = size}), std::string(policy) + ' ' + servers +
                                                                  ' ' + lines + ' ' +
                                                                  std::to_string(size.width));
            }
        }
    }
}

}  // namespace
}  // namespace lockstep::balance
