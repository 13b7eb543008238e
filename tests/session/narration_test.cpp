// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/narration.h"

#include <gmock/gmock.h>

#include "session/running.h"

namespace lockstep::testing {
namespace {

using namespace Qt::StringLiterals;
using NarrationTest = Running;

TEST_F(NarrationTest, TheStartSaysWhatCanBeDone) {
    const session::Narration narration = session::narrate(session.timeline().moment());
    EXPECT_FALSE(narration.what.isEmpty());
    EXPECT_FALSE(narration.why.isEmpty());
    EXPECT_EQ(narration.event, nullptr);
}

TEST_F(NarrationTest, TheMilestoneIsWhatTheStepIsAbout) {
    elect();
    const session::Narration narration = session::narrate(session.timeline().moment());
    ASSERT_NE(narration.event, nullptr);
    EXPECT_STREQ(narration.event->kind->id, "raft.leader_elected");
    EXPECT_TRUE(narration.what.contains(u"leads term 1"_s)) << narration.what.toStdString();
    EXPECT_FALSE(narration.why.isEmpty());
    EXPECT_GT(narration.others, 0);
}

TEST_F(NarrationTest, AVoteSaysMoreThanTheTermAdoptedForIt) {
    ASSERT_EQ(session.act(u"timeout S3"_s), QString());
    ASSERT_EQ(session.act(u"deliver request-vote S3->S1"_s), QString());
    const session::Narration narration = session::narrate(session.timeline().moment());
    EXPECT_STREQ(narration.event->kind->id, "raft.vote_granted");
    EXPECT_EQ(session.timeline().setup().name(narration.event->where), "S1");
}

TEST_F(NarrationTest, AStepWithoutAnEventStillSaysWhatHappened) {
    elect();
    const QString line = u"request %1 x=1"_s;
    for (const char* name : {"S1", "S2", "S3", "S4", "S5"})
        session.act(line.arg(QString::fromLatin1(name)));
    bool any = false;
    while (session.timeline().step() < 400 && session.step()) {
        if (!session.timeline().events().empty()) continue;
        any = true;
        const QString what = session::narrate(session.timeline().moment()).what;
        EXPECT_TRUE(what.contains(u"receives"_s)) << what.toStdString();
    }
    EXPECT_TRUE(any);
}

// Two leaders in one term: that is what the step is about, whatever else it did.
TEST_F(NarrationTest, ABrokenPromiseGoesBeforeAllElse) {
    for (const char* line :
         {"flaw forgets-vote on", "timeout S1", "deliver request-vote S1->S2",
          "deliver request-vote S1->S3", "deliver vote S2->S1", "deliver vote S3->S1", "crash S2",
          "restart S2", "crash S3", "restart S3", "timeout S4", "deliver request-vote S4->S2",
          "deliver request-vote S4->S3", "deliver vote S2->S4", "deliver vote S3->S4"})
        ASSERT_EQ(session.act(QString::fromLatin1(line)), QString()) << line;
    const session::Narration narration = session::narrate(session.timeline());
    EXPECT_TRUE(narration.breaksPromise);
    EXPECT_TRUE(narration.what.startsWith(u"A promise is broken: "_s))
        << narration.what.toStdString();
    EXPECT_FALSE(narration.why.isEmpty());
    session.back();
    EXPECT_FALSE(session::narrate(session.timeline()).breaksPromise);
}

TEST_F(NarrationTest, CitationsCanBeLeftOut) {
    session.act(u"timeout S1"_s);
    const Timeline& run = session.timeline();
    EXPECT_TRUE(session::narrate(run).why.endsWith(u" (§5.2)."_s));
    EXPECT_EQ(session::narrate(run, Citations::omit).why,
              session::narrate(run).why.remove(u" (§5.2)"_s));
}

}  // namespace
}  // namespace lockstep::testing
