// SPDX-License-Identifier: GPL-3.0-or-later
// Raft and Paxos report impossible starting states, run from them, and never reject a real one.
#include <gmock/gmock.h>

#include "driver.h"
#include "paxos/problems.h"
#include "raft/problems.h"
#include "support/random_walk.h"

namespace lockstep::testing {
namespace {

std::string numberBelow(Random& random, std::uint64_t bound, std::uint64_t lowest = 0) {
    return std::to_string(lowest + random.below(bound - lowest));
}

// One draw per statement, so that every compiler builds the same header.
std::string arbitraryRaftState(Random& random) {
    std::string header = "topic raft\nservers 3\n";
    for (const char* setting : {"backup fast\n", "batch 3\n", "noop on\n", "catch-up off\n"})
        if (random.below(2) == 0) header += setting;
    for (int i = 1; i <= 3; ++i) {
        const char* const roles[] = {"leader", "leader", "follower", "candidate", "down"};
        const std::string role = roles[random.below(5)];
        header += "given S" + std::to_string(i) + " role=" + role;
        for (std::uint64_t n = 0, length = random.below(6); n < length; ++n)
            header += (n == 0 ? " log=" : ",") + numberBelow(random, 4, 1);
        if (random.below(2) == 0) header += " term=" + numberBelow(random, 4);
        if (random.below(2) == 0) header += " commit=" + numberBelow(random, 8);
        if (random.below(3) == 0) header += " voted=S" + numberBelow(random, 4, 1);
        if (random.below(5) == 0) header += " snapshot=2:" + numberBelow(random, 4, 1);
        for (const char* option : {" next.S", " match.S"}) {
            if (role == "leader" && random.below(2) == 0)
                header += option + std::to_string(i % 3 + 1) + '=' + numberBelow(random, 9);
        }
        header += '\n';
    }
    return header;
}

std::string arbitraryPaxosState(Random& random) {
    const bool isMulti = random.below(2) == 0;
    std::string header = isMulti ? "topic paxos\nmulti on\n" : "topic paxos\n";
    if (random.below(3) == 0) header += "together on\n";
    const char* const ballots[] = {"1.P1", "1.P2", "2.P1", "3.P2"};
    for (const std::string name : {"A1", "A2", "A3", "L1", isMulti ? "P1" : "L1"}) {
        const bool accepts = name[0] == 'A';
        header += "given " + name + (accepts ? " accepted" : " learned");
        if (isMulti) header += '.' + numberBelow(random, 3, 1);
        if (accepts) header += std::string("=") + ballots[random.below(4)];
        header += random.below(2) == 0 ? "=x" : "=y";
        if (accepts && random.below(2) == 0)
            header += std::string(" promised=") + ballots[random.below(4)];
        header += '\n';
    }
    return header;
}

// "#" stands for a node's number.
void runArbitraryStates(std::string (*state)(Random&), const std::vector<std::string>& actions) {
    const std::uint64_t seeds = isLong() ? 5000 : 300;
    std::uint64_t impossible = 0;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        Random random(seed);
        std::string source = state(random);
        SCOPED_TRACE("seed " + std::to_string(seed) + '\n' + source);
        Lab lab(source);
        ASSERT_EQ(lab.fault(), "");
        if (!lab.broken().empty()) ++impossible;
        for (int i = 0; i < 25; ++i) {
            std::string line = actions[random.below(actions.size())];
            if (const auto at = line.find('#'); at != std::string::npos)
                line[at] = "123"[random.below(3)];
            const std::string error = lab.tries(line);
            if (error.empty()) source += line + '\n';
            ASSERT_TRUE(line != "settle" || error.empty()) << error << source;
        }
        ASSERT_LT(lab.timeline().stepCount(), 3000U) << source;
        if (seed % 5 != 0) continue;
        Driver user(source, seed % 2 == 0 ? drawing::Size{1100, 560} : drawing::Size{385, 330});
        EXPECT_FALSE(user.figure().marks.empty());
        user.openSetUp();
        EXPECT_EQ(user.has("problem"), user.setUp.view().problems > 0);
        user.setUp.runFromHere();
        EXPECT_FALSE(user.figure().marks.empty());
    }
    EXPECT_GT(impossible, seeds / 2);
}

TEST(ImpossibleStates, RaftDrawsAndRunsThem) {
    runArbitraryStates(arbitraryRaftState,
                       {"settle", "run 30 ms", "step", "heartbeat S#", "request S# x=1",
                        "read S# x", "snapshot S#", "timeout S#", "crash S#", "restart S#",
                        "add S4", "remove S#", "transfer S# S1"});
}

TEST(ImpossibleStates, PaxosDrawsAndRunsThem) {
    runArbitraryStates(arbitraryPaxosState, {"settle", "run 15 ms", "step", "propose P# z",
                                             "prepare P#", "crash A#", "restart A#"});
}

TEST(ImpossibleStates, RaftNamesTheProblemAndReportsItAtStep0) {
    using Kind = raft::Problem::Kind;
    const std::pair<Kind, std::vector<std::string>> cases[] = {
        {Kind::decreasingTerms, {"S1 log=2,1"}},
        {Kind::termBelowLog, {"S1 term=3 log=1,4"}},
        {Kind::commitBeyondLog, {"S1 log=1,1 commit=5"}},
        {Kind::logsDiffer, {"S1 log=1,3", "S2 log=1,1,3"}},
        {Kind::logsDiffer, {"S1 log=1:x=1", "S2 log=1:x=2"}},
        {Kind::committedEntriesDiffer, {"S1 log=1 commit=1", "S2 log=2 commit=1"}},
        {Kind::termTooLowForRole, {"S1 role=leader term=0"}},
        {Kind::termTooLowForRole, {"S1 role=candidate term=1 log=1"}},
        {Kind::noOwnVote, {"S1 role=leader voted=S2"}},
        {Kind::twoLeaders, {"S1 role=leader", "S2 role=leader"}},
        {Kind::leaderLacksOwnEntry, {"S1 role=leader log=1", "S2 log=1,1"}},
        {Kind::leaderWithoutMajority, {"S1 role=leader term=2", "S2 log=1", "S3 term=1"}},
        {Kind::nextOutOfRange, {"S1 role=leader next.S2=2"}},
        {Kind::nextOutOfRange, {"S1 role=leader next.S2=0"}},
        {Kind::matchNotStored, {"S1 role=leader log=1 match.S2=1"}},
        {Kind::voteWithoutCandidate, {"S1 term=2 voted=S2", "S2 term=1"}},
        {Kind::termWithoutMajority, {"S1 log=2", "S2 term=1", "S3 term=1"}},
        {Kind::commitWithoutMajority, {"S1 log=1 commit=1"}},
        {Kind::leaderLacksCommitted,
         {"S1 log=1 commit=1", "S2 log=1", "S3 role=leader term=3 log=2"}},
        {Kind::commitCanBeLost, {"S1 log=1,2 commit=2", "S2 log=1,2", "S3 log=1,3"}},
    };
    for (const auto& [kind, givens] : cases) {
        const std::string header = "topic raft\n" + Head{.servers = 3, .givens = givens}.text();
        SCOPED_TRACE(header);
        Driver user(header);
        const raft::World world = user.timeline().world().as<raft::World>();
        const auto problems = findProblems(world, unknownsAtStart(world));
        ASSERT_FALSE(problems.empty());
        EXPECT_EQ(problems[0].kind, kind);
        EXPECT_EQ(user.fact("broken") == "none", kind == Kind::termWithoutMajority);
        user.openSetUp();
        for (int fixes = 0; fixes < 3 && user.has("problem"); ++fixes)
            user.click("problem/fix");
        // What is left concerns values that were not set.
        if (user.has("problem")) {
            EXPECT_TRUE(user.setUp.problems().front().isWarning) << user.header();
            user.click("problem/fix");
        }
        EXPECT_FALSE(user.has("problem")) << user.header();
    }
}

template <class World>
void expectNoProblemsOnWalk(const RandomWalk::Plan& plan) {
    RandomWalk walk(plan);
    ASSERT_TRUE(walk.walk()) << walk.failure();
    std::string found;
    walk.timeline().visitSteps(
        1, walk.timeline().stepCount(),
        [&](Step step, const AnyWorld&, const AnyWorld& after, const Events&) {
            const World& world = after.as<World>();
            // Leaving values open must not create a problem either.
            for (const ServerSet open : {ServerSet(), ServerSet(step)}) {
                for (const auto& problem : findProblems(world, {open, open}))
                    found =
                        std::to_string(step) + ": " + toText(problem.explanation, after.setup());
            }
        });
    EXPECT_EQ(found, "") << plan.head;
}

TEST(ReachableStates, HaveNoRaftProblems) {
    const auto choose = [](RandomWalk& walk) {
        const std::string server = walk.anyServer();
        if (walk.percent(60)) return "request " + server + " x=" + std::to_string(walk.below(9));
        return walk.oneOf({"timeout ", "heartbeat ", "heartbeat ", "snapshot "}) + server;
    };
    for (std::uint64_t seed = 1; seed <= (isLong() ? 2000U : 100U); ++seed) {
        const char* const settings[] = {"", "noop on\n", "prevote on\n", "batch 3\nbackup fast\n",
                                        "loss 20 %\n"};
        const std::string header = headOf("raft", seed) + settings[seed % 5] + "servers " +
                                   std::to_string(2 + seed % 4) + '\n';
        expectNoProblemsOnWalk<raft::World>({header, 600, choose, 650, 0, 60});
    }
}

TEST(ReachableStates, HaveNoPaxosProblems) {
    const auto choose = [](RandomWalk& walk) {
        const std::string start = walk.oneOf({"propose P1 ", "propose P2 "});
        return start + walk.oneOf({"x", "y", "z"});
    };
    for (std::uint64_t seed = 1; seed <= (isLong() ? 4000U : 200U); ++seed) {
        const char* const settings[] = {"", "multi on\n", "acceptors 4\n",
                                        "acceptors 5\nquorum1 2\nquorum2 4\n"};
        expectNoProblemsOnWalk<paxos::World>(
            {headOf("paxos", seed) + "loss 25 %\n" + settings[seed % 4], 200, choose, 850, 0, 60});
    }
}

}  // namespace
}  // namespace lockstep::testing
