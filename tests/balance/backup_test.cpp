// SPDX-License-Identifier: GPL-3.0-or-later
// Backup servers, which follow nginx's ngx_http_upstream_get_round_robin_peer.
#include <gmock/gmock.h>

#include "policies.h"
#include "support/lab.h"

namespace lockstep::balance {
namespace {

using testing::Lab;

const std::string twoBackups =
    "topic balance\nservers a b c d\ngiven c backup=yes\ngiven d backup=yes\n";

TEST(BalanceBackups, GetRequestsOnlyWhileEveryPrimaryIsDown) {
    for (const std::string& policy : policies()) {
        SCOPED_TRACE(policy);
        Lab lab(twoBackups + "clients 100\ntable-size 251\npolicy " + policy + '\n');
        lab.plays("burst 40\ndown a\nburst 40");
        EXPECT_EQ(lab.number("picks.c") + lab.number("picks.d"), 0);
        lab.plays("down b\nburst 40");
        EXPECT_EQ(lab.number("picks.c") + lab.number("picks.d"), 40);
        EXPECT_GT(lab.number("picks.c") * lab.number("picks.d"), 0) << "both backups are used";
        lab.plays("up a\nburst 40");
        EXPECT_EQ(lab.number("picks.c") + lab.number("picks.d"), 40);
        EXPECT_EQ(lab.fact("broken"), "none");
    }
}

TEST(BalanceBackups, TakeARequestThatEveryPrimaryHasFailed) {
    Lab lab(twoBackups + "next-server on\nmax-fails 0\n");
    lab.plays("crash a\ncrash b\nrequest");
    EXPECT_EQ(lab.fact("picks"), "a b c");
    EXPECT_EQ(lab.fact("failed"), "0");
    EXPECT_EQ(lab.fact("broken"), "none");
}

TEST(BalanceBackups, ShareTheRetriesOfADeadPrimary) {
    for (const char* policy : {"round-robin", "weighted-round-robin", "least-connections",
                               "smooth-weighted-round-robin"}) {
        Lab lab(twoBackups + "next-server on\nmax-fails 0\npolicy " + policy + '\n');
        lab.plays("crash a\ndown b\nrequest\nfinish 1\nrequest\nfinish 2\nrequest");
        EXPECT_EQ(lab.fact("picks"), "a c a d a c") << policy;
    }
}

TEST(BalanceBackups, RotateSeparatelyFromThePrimaries) {
    Lab lab(twoBackups);
    lab.plays("request\ndown a\ndown b\nrequest\nup a\nup b\nrequest\ndown a\ndown b\nrequest");
    EXPECT_EQ(lab.fact("picks"), "a c b d");
}

TEST(BalanceBackups, DoNotCountTowardThePanicThresholdOfThePrimaries) {
    Lab lab(twoBackups + "panic 60 %\n");
    lab.plays("request\nfail 1");
    EXPECT_EQ(lab.fact("panic"), "on");
    lab.plays("request\nfail 2\nrequest");
    EXPECT_EQ(lab.fact("panic"), "off");
    EXPECT_EQ(lab.fact("picks"), "a b c");
}

TEST(BalanceBackups, ChangeTheirRoleDuringARun) {
    Lab lab("topic balance\nservers a b\n");
    lab.plays("backup a\nburst 2\nexpect backup.a = yes\nbackup b\nrequest\nprimary b\nrequest");
    EXPECT_EQ(lab.fact("picks"), "b b a b");
}

TEST(BalanceBackups, PickingOneTooEarlyViolatesAnInvariant) {
    Lab lab(twoBackups);
    lab.plays("decide request to=c");
    EXPECT_EQ(lab.fact("broken"), "primaries-first");
}

}  // namespace
}  // namespace lockstep::balance
