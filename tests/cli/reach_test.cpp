// SPDX-License-Identifier: GPL-3.0-or-later
#include <gmock/gmock.h>

#include "cli/process.h"

namespace lockstep::testing {
namespace {

using ::testing::HasSubstr;

Ended reachInRaft(std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"explore", "--topic", "raft", "--reach"});
    return lockstep(arguments);
}

TEST(CliReach, PrintsOnlyAScriptThatPlays) {
    const Ended found = reachInRaft({"S5.terms = 1 3", "--servers", "5", "--set", "noop=on"});
    EXPECT_EQ(found.status, 0) << found.errors;
    EXPECT_THAT(found.output, HasSubstr("\nnoop on\n"));
    EXPECT_TRUE(found.output.ends_with("\nexpect S5.terms = 1 3\n"));
    EXPECT_EQ(lockstep({"run", "-"}, found.output).status, 0);
    EXPECT_EQ(lockstep({"explore", "-", "--reach", "S2.commit = 3"}, found.output).status, 0);
    EXPECT_EQ(lockstep({"explore", "--topic", "balance", "--reach", "active.S2 = 2"}).status, 0);
}

TEST(CliReach, DistinguishesNoFromNotFound) {
    const Ended no = reachInRaft({"S1.terms = 1 3 and S2.terms = 2 3"});
    EXPECT_EQ(no.status, 1);
    EXPECT_EQ(no.output, "");
    EXPECT_THAT(no.errors, HasSubstr("log-matching"));
    const Ended limited = reachInRaft({"S1.term = 99999", "--states", "50", "--json"});
    EXPECT_EQ(limited.status, 1);
    EXPECT_THAT(limited.output, HasSubstr(R"("answer":"not-found")"));
    EXPECT_THAT(limited.output, HasSubstr(R"("stopped":"states")"));
}

TEST(CliReach, RejectsBadInput) {
    for (const char* expression : {"", "S1.trem = 1", "S1.role = king", "(S1.term = 1"})
        EXPECT_EQ(reachInRaft({expression}).status, 2) << expression;
    EXPECT_EQ(reachInRaft({"S1.term = 1", "--symmetry"}).status, 2);
    EXPECT_EQ(reachInRaft({"S1.term = 1", "--seconds", "0"}).status, 2);
    EXPECT_EQ(reachInRaft({"S1.term = 1", "--flaw", "unknown"}).status, 2);
}

}  // namespace
}  // namespace lockstep::testing
