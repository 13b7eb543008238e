// SPDX-License-Identifier: GPL-3.0-or-later
// The checker, the search and the simulation agree on what the user did and did not set.
#include <gmock/gmock.h>

#include "driver.h"
#include "explorer/reach/search.h"
#include "support/random_walk.h"

namespace lockstep::testing {
namespace {

using ::testing::HasSubstr;

session::ReachAnswer canThisHappen(Driver& user) {
    if (const auto question = user.setUp.ask())
        user.setUp.finishSearch(session::answerReach(*question, user.run.catalog(),
                                                     [](const std::string&) { return true; }));
    return user.setUp.view().answer.value_or(session::ReachAnswer{});
}

TEST(UnsetValues, AreFreeInTheSearch) {
    for (const char* draft :
         {"topic paxos\ngiven A1 accepted=2.P2=y",
          "topic paxos\nmulti on\ngiven A1 accepted.1=1.P1=a accepted.2..3=2.P2=b",
          "topic paxos\nacceptors 5\ngiven A1 promised=4.P1 accepted=3.P2=x",
          "topic raft\nservers 3\ngiven S1 log=1,1,2",
          ("topic balance\nservers a:2 b:1\npolicy smooth-weighted-round-robin\n"
           "given b current=1")}) {
        Driver user(draft);
        user.openSetUp();
        EXPECT_EQ(canThisHappen(user).verdict, session::ReachAnswer::Verdict::yes) << draft;
    }
}

TEST(UnsetValues, StillRuleOutAStateOnceTheyAreSet) {
    for (const char* draft :
         {"topic paxos\ngiven A1 accepted=2.P2=y\ngiven A2 promised=none\ngiven A3 promised=none",
          "topic balance\nservers a b\ngiven a current=0\ngiven b current=1"}) {
        Driver user(draft);
        user.openSetUp();
        EXPECT_EQ(canThisHappen(user).verdict, session::ReachAnswer::Verdict::no) << draft;
    }
}

TEST(UnsetValues, RaftOffersToRaiseTermsThatAreTooLowToRunFrom) {
    const std::string steps = "timeout S2\nstep 3\nrequest S2 x=1\nstep 14";
    Driver user("topic raft\nservers 3\nseed 23\ngiven S1 log=1,1,2");
    user.openSetUp();
    EXPECT_THAT(Driver(user.header() + steps).fact("broken"), HasSubstr("log-matching"));
    EXPECT_THAT(user.textOf("problem"), HasSubstr("terms are too low"));
    user.click("problem/fix");
    EXPECT_EQ(user.setUp.view().status, "No problems found");
    EXPECT_EQ(user.fact("S3.term"), "2");
}

TEST(ReachShortcuts, DoNotTrustInvariantsThatTheRunHasBypassed) {
    const std::pair<const char*, const char*> cases[] = {
        {"topic paxos\npropose P1 x\nsettle\npropose P2 y\ndeliver prepare P2->A1\n"
         "deliver prepare P2->A2\ndeliver promise A1->P2\ndecide P2 20 value=y next=accept",
         "chosen contains y"},
        {"topic raft\nservers 3\ndecide S1 term=1 role=leader voted=S1",
         "S1.role = leader and S2.role = leader and S1.term = 1 and S2.term = 1"},
        {"topic paxos\nmulti on\nacceptors 5\nmembers 3\nalpha 1\ngiven A1 accepted.1=1.P1=x\n"
         "given A2 accepted.1=1.P1=x\ngiven A3 accepted.1=2.P2=y",
         "L1.learned.1 = y"}};
    for (const auto& [script, expression] : cases)
        EXPECT_EQ(reach::search(script, expression, allTopics()).verdict, reach::Verdict::yes)
            << script;
}

std::string drawNumber(Random& random, std::uint64_t lowest, std::uint64_t highest) {
    return std::to_string(lowest + random.below(highest - lowest + 1));
}

// Logs are prefixes of two branches, so that most drafts satisfy Log Matching.
std::string plausibleRaftDraft(Random& random) {
    const char* const branches[][2] = {
        {"1123", "1144"}, {"1335", "2244"}, {"1111", "1222"}, {"1224", "1333"}};
    const auto& logs = branches[random.below(4)];
    const std::uint64_t servers = 3 + random.below(3);
    const bool hasCommands = random.below(2) == 0;
    std::string header = "topic raft\nservers " + std::to_string(servers) + '\n';
    for (std::uint64_t i = 1; i <= servers; ++i) {
        std::string options;
        const char* terms = logs[random.below(3) / 2];
        const std::uint64_t length = random.below(5);
        const std::uint64_t first = length > 0 && random.below(10) == 0 ? 1 : 0;
        if (first > 0) options += std::string(" snapshot=1:") + terms[0];
        for (std::uint64_t n = first; n < length; ++n) {
            options += std::string(n == first ? " log=" : ",") + terms[n];
            if (hasCommands) options += ":x=" + std::to_string(n);
        }
        if (random.below(4) == 0) options += " term=" + drawNumber(random, 2, 5);
        if (random.below(4) == 0) options += " commit=" + drawNumber(random, 0, length);
        if (random.below(10) == 0) options += " voted=S" + drawNumber(random, 1, servers);
        const std::uint64_t role = random.below(10);
        if (role < 3) options += role == 0 ? " role=candidate" : " role=leader";
        for (std::uint64_t other = 1; other <= servers && (role == 1 || role == 2); ++other)
            if (other != i && random.below(4) == 0)
                options += " match.S" + std::to_string(other) + '=' + drawNumber(random, 0, length);
        if (!options.empty()) header += "given S" + std::to_string(i) + options + '\n';
    }
    return header;
}

std::string plausiblePaxosDraft(Random& random) {
    const char* const settings[] = {"", "acceptors 4\nquorum1 2\nquorum2 3\n",
                                    "acceptors 4\nquorum1 3\nquorum2 2\n", "multi on\n",
                                    "multi on\nacceptors 4\nmembers 3\nalpha 1\n"};
    const char* const ballots[] = {"1.P1", "1.P2", "2.P1", "2.P2", "3.P2"};
    const std::uint64_t kind = random.below(5);
    std::string header = std::string("topic paxos\n") + settings[kind];
    for (int i = 1; i <= (kind == 1 || kind == 2 ? 4 : 3); ++i) {
        const std::string given = "given A" + std::to_string(i);
        for (int slot = 1; slot <= (kind >= 3 ? 2 : 1); ++slot) {
            if (random.below(2) == 0) continue;
            header += given + " accepted." + std::to_string(slot) + '=' + ballots[random.below(5)];
            header += random.below(3) == 0 ? "=y\n" : "=x\n";
        }
        if (random.below(4) == 0) header += given + " promised=" + ballots[random.below(5)] + '\n';
    }
    if (random.below(6) == 0) header += "given L1 learned=x\n";
    return header;
}

// Applies the first fix until Set up finds no problems. Empty if that does not happen.
std::string cleanDraft(Driver& user, const std::string& header) {
    const Scenario draft = Lab(header).timeline().setup().scenario;
    EXPECT_EQ(user.setUp.apply({{}, [&](Scenario& scenario) { scenario = draft; }}), "");
    for (int fixes = 0; fixes < 6 && !user.setUp.problems().empty(); ++fixes)
        user.setUp.apply(figures::Edit(user.setUp.problems().front().fix));
    return user.setUp.view().status == "No problems found" ? user.header() : "";
}

void expectCleanDraftsToBeSafe(const std::string& topic, std::string (*draw)(Random&),
                               std::string (*choose)(RandomWalk&)) {
    const std::uint64_t seeds = isLong() ? 40'000 : 600;
    Driver user("topic " + topic);
    user.openSetUp();
    std::uint64_t clean = 0;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        Random random(seed);
        const std::string header = "seed " + std::to_string(seed) + '\n';
        std::string draft = draw(random);
        draft = cleanDraft(user, draft.insert(draft.find('\n') + 1, header));
        if (draft.empty()) continue;
        ++clean;
        RandomWalk walk({draft, 150, choose, 750, 0, 60});
        ASSERT_TRUE(walk.walk()) << walk.failure();
    }
    EXPECT_GT(clean, seeds / 3);
}

TEST(CleanDrafts, NeverLetRaftViolateAnInvariant) {
    expectCleanDraftsToBeSafe("raft", plausibleRaftDraft, [](RandomWalk& walk) {
        const std::string server = walk.anyServer();
        if (walk.percent(30)) return "request " + server + " x=9";
        if (walk.percent(20)) return "read " + server + " x";
        return walk.oneOf({"timeout ", "heartbeat ", "heartbeat ", "snapshot "}) + server;
    });
}

TEST(CleanDrafts, NeverLetPaxosViolateAnInvariant) {
    expectCleanDraftsToBeSafe("paxos", plausiblePaxosDraft, [](RandomWalk& walk) {
        const std::string start = walk.oneOf({"propose P1 ", "propose P2 "});
        return start + walk.oneOf({"x", "y", "z"});
    });
}

TEST(TypedPositions, AreWhatModNDivides) {
    const std::string header =
        "topic ring\nservers A B\nhash number\nvnodes 1\nring-size 128\ngiven A at=16\n"
        "given B at=80\nkey-positions k1=12 k2=42 k3=114\n";
    EXPECT_EQ(Driver(header + "add-at C 124").fact("moved.mod"), "0");
    Driver user(header + "scheme mod\nadd C\nlookup k1");
    for (const char* owner : {"owner.k1", "owner.k2", "owner.k3"})
        EXPECT_EQ(user.fact(owner), "A");
    EXPECT_THAT(user.textOf("key/k1"), HasSubstr("12"));
}

TEST(TypedPositions, DecideTheOwnerInEverySchemeWhateverTheKeyIsCalled) {
    for (const std::string scheme : {"ring", "mod", "jump", "rendezvous", "maglev"}) {
        for (const char* hash : {"number", "xxhash64", "crc32"}) {
            const Driver user("topic ring\nservers 7\nreplicas 2\ntable-size 101\nscheme " +
                              scheme + "\nhash " + hash + "\nkey-positions k1=40 k2=40 pear=40%");
            EXPECT_EQ(user.fact("owners.k1"), user.fact("owners.k2")) << scheme << ' ' << hash;
            EXPECT_EQ(user.fact("owner.k1"), user.fact("owner.pear")) << scheme << ' ' << hash;
        }
    }
}

}  // namespace
}  // namespace lockstep::testing
