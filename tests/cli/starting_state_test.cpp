// SPDX-License-Identifier: GPL-3.0-or-later
// Invariants are checked on the state that a script's header describes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "cli/process.h"

namespace lockstep::testing {
namespace {

// The verdict must not depend on which server has which state.
void expectAtStart(const std::string& topic, std::vector<std::string> states,
                   const std::string& violated) {
    std::sort(states.begin(), states.end());
    do {
        std::string script = "topic " + topic + '\n';
        for (std::size_t i = 0; i < states.size(); ++i) {
            script += topic == "raft" ? "given S" : "given A";
            script += std::to_string(i + 1) + ' ' + states[i] + '\n';
        }
        const Ended ended = lockstep({"run", "-"}, script + "print broken\n");
        EXPECT_THAT(ended.output, ::testing::HasSubstr("broken = " + violated + '\n'))
            << ended.errors;
    } while (std::next_permutation(states.begin(), states.end()));
}

TEST(StartingState, RaftLogsMustMatch) {
    expectAtStart("raft", {"log=1,3", "log=2,3"}, "log-matching");
    expectAtStart("raft", {"log=1,1,1,5", "log=1,2,3,5,6", "log=1"}, "log-matching");
    expectAtStart("raft", {"snapshot=2:1 log=3", "log=1,2,3"}, "log-matching");
    expectAtStart("raft", {"log=1,2,2", "log=1,3", "log=1,1,4"}, "none");
}

TEST(StartingState, RaftServersMustHaveAppliedTheSameEntries) {
    const std::string safety = "state-machine-safety";
    expectAtStart("raft", {"log=1,2 commit=2", "log=1,3 commit=2"}, safety);
    expectAtStart("raft", {"snapshot=5:4", "log=1,2 commit=2", "log=1,3 commit=2"}, safety);
    expectAtStart("raft", {"snapshot=3:1", "snapshot=3:2"}, safety);
    expectAtStart("raft", {"snapshot=3:1", "log=1,2 commit=2"}, safety);
    expectAtStart(
        "raft", {"snapshot=3:3", "snapshot=1:1 log=3,3 commit=3", "log=1,2 commit=1", "log=1,3,3"},
        "none");
    expectAtStart("raft", {"log=1 commit=1", "log=1"}, "leader-completeness");
}

TEST(StartingState, PaxosCannotAcceptAnotherValueAfterOneIsChosen) {
    expectAtStart("paxos", {"accepted=1.P1=x", "accepted=1.P1=x", "accepted=2.P2=y"},
                  "chosen-stays");
    expectAtStart("paxos", {"accepted=3.P1=x", "accepted=3.P1=x", "accepted=2.P2=y"}, "none");
}

TEST(StartingState, EveryOutputReportsTheViolation) {
    const std::string script = "topic raft\nloss 5 %\ngiven S1 log=1,3\ngiven S2 log=2,3\n";
    EXPECT_THAT(lockstep({"run", "-"}, script).output,
                ::testing::HasSubstr("violated at step 0: Log matching."));
    EXPECT_THAT(lockstep({"run", "--json", "-"}, script).output,
                ::testing::ContainsRegex("\"step\": ?0,.*\"broken\":.*log-matching"));
    const Ended explored = lockstep({"explore", "-"}, script);
    EXPECT_EQ(explored.status, 3);
    EXPECT_THAT(explored.output, ::testing::HasSubstr("their logs are not identical"));
}

}  // namespace
}  // namespace lockstep::testing
