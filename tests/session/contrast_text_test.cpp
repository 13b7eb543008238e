// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/trial/contrast_text.h"

#include <gtest/gtest.h>

#include <sstream>

#include "catalog/catalog.h"

namespace lockstep::session {
namespace {

using Strings = std::vector<std::string>;

std::string said(const FactSpec& fact, std::vector<std::string> of, const char* left,
                 const char* right) {
    return describeContrast({fact, std::move(of), left, right}, {"on the left", "on the right"});
}

TEST(ContrastText, SayWhatDiffersAsASentence) {
    const FactSpec term{"SERVER.term", FactKind::number, "", "The newest term that SERVER knows."};
    EXPECT_EQ(said(term, {"S3"}, "1", "2"),
              "The newest term that S3 knows: 1 on the left, 2 on the right.");
    const FactSpec leaders{"leaders", FactKind::list, "SERVER", "Who leads."};
    EXPECT_EQ(said(leaders, {}, "none", "S1 S3 S4"),
              "Who leads: none on the left; S1, S3 and S4 on the right.");
    const FactSpec share{"moved", FactKind::share, "", "What moved."};
    EXPECT_EQ(said(share, {}, "0.25", "0.807"), "What moved: 25% on the left, 80.7% on the right.");
}

TEST(ContrastText, SeparateNamesAndKeepTheQuestionOfAYesOrNo) {
    const FactSpec chosen{"chosen", FactKind::list, "", "Chosen."};
    EXPECT_EQ(said(chosen, {}, "y", "y x"), "Chosen: y on the left, y and x on the right.");
    const FactSpec order{"order", FactKind::word, "yes no",
                         "Whether the jobs finished in the order they were sent."};
    EXPECT_EQ(said(order, {}, "no", "yes"),
              "Whether the jobs finished in the order they were sent: no on the left, yes on the "
              "right.");
}

TEST(ContrastText, PutEachNameInItsPlace) {
    const FactSpec value{"SERVER.kv.KEY", FactKind::text, "", "The value of KEY at SERVER."};
    EXPECT_EQ(said(value, {"KEY", "SERVER"}, "1", "2"),
              "The value of SERVER at KEY: 1 on the left, 2 on the right.");
    const FactSpec sees{"SERVER.sees.SERVER", FactKind::word, "", "What SERVER thinks of SERVER."};
    EXPECT_EQ(said(sees, {"S1", "S2"}, "alive", "dead"),
              "What S1 thinks of S2: alive on the left, dead on the right.");
}

TEST(ContrastText, NameWhomEachFactOfEachTopicIsAbout) {
    const Catalog catalog = allTopics();
    for (const auto& topic : catalog.topics()) {
        for (const FactSpec& fact : allFacts(topic->info())) {
            std::vector<std::string> names;
            std::istringstream parts(fact.name);
            for (std::string part; std::getline(parts, part, '.');) {
                if (part.front() >= 'A' && part.front() <= 'Z')
                    names.push_back('<' + std::to_string(names.size()));
            }
            const std::string sentence = said(fact, names, "none", "none");
            for (const std::string& name : names)
                EXPECT_NE(sentence.find(name), std::string::npos) << fact.name << ": " << sentence;
        }
    }
}

TEST(ContrastText, SpellOutLogEntriesAndProposals) {
    EXPECT_EQ(describeEntries("S1.log", "1:1=x:1 2:2=noop 3:2=y:5", "1:1=x:1"),
              "… no-op (term 2), y=5 (term 2)");
    EXPECT_EQ(describeEntries("A1.accepted", "1.P1=pizza"), "pizza (1.P1)");
    EXPECT_EQ(describeEntries("S1.log", "none"), "");
    EXPECT_EQ(describeEntries("S1.kv.log", "a=b"), "");
}

TEST(ContrastText, LeaveOutTheExamplesOfAMeaning) {
    const FactSpec log{"SERVER.log", FactKind::list, "", {"SERVER's entries", ": 2:1=x:7 is one."}};
    EXPECT_EQ(said(log, {"S1"}, "none", "1:1=x:1"),
              "S1's entries: none on the left, x=1 (term 1) on the right.");
    const FactSpec ballot{"PROPOSER.ballot", FactKind::text, "", {"PROPOSER's attempt", ", 2.P1."}};
    EXPECT_EQ(said(ballot, {"P1"}, "none", "2.P1"),
              "P1's attempt: none on the left, 2.P1 on the right.");
}

TEST(ContrastText, RoundNumbersAsFarAsTheyStillDiffer) {
    const FactSpec age{"age", FactKind::time, "", "Age."};
    EXPECT_EQ(said(age, {}, "97.125", "32892"), "Age: 97.1 ms on the left, 32.9 s on the right.");
    EXPECT_EQ(said(age, {}, "5004", "5001"), "Age: 5.004 s on the left, 5.001 s on the right.");
    const FactSpec waits{"waits", FactKind::list, "NUMBER", "Waits."};
    EXPECT_EQ(said(waits, {}, "100 200", "52.307"),
              "Waits: 100, 200 on the left; 52.3 on the right.");
}

TEST(ContrastText, RoundsAnExactHalfUp) {
    const FactSpec share{"moved", FactKind::share, "", "Moved."};
    EXPECT_EQ(said(share, {}, "0.3125", "1"), "Moved: 31.3% on the left, 100% on the right.");
    const FactSpec age{"age", FactKind::time, "", "Age."};
    EXPECT_EQ(said(age, {}, "100.5", "0"), "Age: 101 ms on the left, 0 ms on the right.");
    const FactSpec ratio{"ratio", FactKind::ratio, "", "Ratio."};
    EXPECT_EQ(said(ratio, {}, "2.255", "1.055"), "Ratio: 2.26 on the left, 1.06 on the right.");
}

TEST(ContrastText, LongListsBeginWhereTheyDiffer) {
    const FactSpec terms{"terms", FactKind::list, "", "Terms."};
    EXPECT_EQ(said(terms, {}, "1 1 1 2 2 2 3 3 3 3 3 4 4 4 4 4 4 4 5", "1 1 1 2 2 2 3"),
              "Terms: … 3, 3, 3, 3, 4, 4, 4, 4, 4, 4, 4, 5 on the left; 1, 1, 1, 2, 2, 2, 3 on the "
              "right.");
}

TEST(ContrastText, RingTheServersThatItIsAbout) {
    lesson::Contrast leaders;
    leaders.fact = {"leaders", FactKind::list, "SERVER", "Who leads."};
    leaders.left = "S1";
    leaders.right = "S1 S4";
    EXPECT_EQ(serversIn(leaders, false), Strings());
    EXPECT_EQ(serversIn(leaders, true), Strings{"S4"});
    const FactSpec took{"took.REQUEST", FactKind::time, "", "How long REQUEST took."};
    EXPECT_EQ(serversIn({took, {"1"}, "5", "6"}, true), Strings());
}

}  // namespace
}  // namespace lockstep::session
