// SPDX-License-Identifier: GPL-3.0-or-later
// Each algorithm is compared with its simulation, which also checks the order of the enumerators.
#include <cmath>

#include "library/support.h"

namespace library_test {
namespace {

using namespace lockstep::api;

std::vector<std::string> choicesOf(const std::string& topic, const std::string& name) {
    for (const Definition& setting : take(findTopic(topic)).settings)
        if (setting.name == name) return setting.choices;
    throw std::runtime_error("no setting " + name);
}

TEST(LibraryKetama, LeavesTheDefaultPortOutOfTheHash) {
    const auto ownersWith = [](const std::string& port) {
        const HashRing ring = take(HashRing::create(
            {.servers = {{"a" + port}, {"b" + port}}, .hash = HashFunction::ketama}));
        EXPECT_TRUE(ring.owner("x").ends_with(port));
        std::string owners;
        for (int key = 0; key < 100; ++key)
            owners += ring.owner(std::to_string(key)).front();
        return owners;
    };
    EXPECT_EQ(ownersWith(":11211"), ownersWith(""));
    EXPECT_NE(ownersWith(":11212"), ownersWith(""));
}

TEST(LibraryRing, EverySchemeMatchesTheSimulation) {
    const std::vector<std::tuple<std::string, HashScheme, HashFunction>> cases{
        {"scheme ring", HashScheme::ring, HashFunction::xxhash64},
        {"hash md5-ketama", HashScheme::ring, HashFunction::ketama},
        {"hash crc32", HashScheme::ring, HashFunction::crc32},
        {"scheme mod\nhash crc32", HashScheme::modulo, HashFunction::crc32},
        {"scheme jump", HashScheme::jump, HashFunction::xxhash64},
        {"scheme rendezvous", HashScheme::rendezvous, HashFunction::xxhash64},
        {"scheme maglev", HashScheme::maglev, HashFunction::xxhash64}};
    for (const auto& [settings, scheme, hash] : cases) {
        const auto run = play("topic ring\nservers a b c\nvnodes 160\n" + settings + "\nadd d");
        const auto before = take(HashRing::create({{{"a"}, {"b"}, {"c"}}, scheme, hash}));
        const auto after = take(before.withServer({"d"}));
        const auto again = take(after.withoutServer("d"));
        for (int i = 1; i <= 50; ++i) {
            const std::string key = 'k' + std::to_string(i);
            ASSERT_EQ(after.owner(key), fact(run, "owner." + key)) << settings;
            ASSERT_EQ(again.owner(key), before.owner(key));
            const auto replicas = after.replicas(key, SIZE_MAX);
            ASSERT_EQ(replicas.size(), 4U);
            ASSERT_EQ(replicas.front(), after.owner(key));
        }
    }
}

TEST(LibraryRing, BoundedLoadsRespectTheWeights) {
    const auto ring = take(HashRing::create({.servers = {{"a", 3}, {"b", 1}}}));
    const auto owners = take(ring.boundedOwners(std::vector<std::string>(100, "hot"), 1));
    EXPECT_EQ(std::count(owners.begin(), owners.end(), "a"), 75);
    EXPECT_TRUE(take(ring.boundedOwners({})).empty());
    expectError(ring.boundedOwners({"k"}, NAN), "bound");
}

TEST(LibraryBalancer, EveryPolicyMatchesTheSimulation) {
    const auto names = choicesOf("balance", "policy");
    ASSERT_EQ(names.size(), static_cast<std::size_t>(BalancingPolicy::maglev) + 1);
    for (std::size_t i = 0; i < names.size(); ++i) {
        auto run = play("topic balance\nservers a:3 b:2 c d\nseed 5\npolicy " + names[i]);
        LoadBalancerOptions options{{{"a", 3}, {"b", 2}, {"c"}, {"d"}},
                                    static_cast<BalancingPolicy>(i)};
        // The simulation ignores the weights that the library refuses.
        if (!LoadBalancer::create(options, 5)) options.servers = {{"a"}, {"b"}, {"c"}, {"d"}};
        auto balancer = take(LoadBalancer::create(options, 5));
        std::string picks;
        for (int request = 1; request <= 40; ++request) {
            const std::string key = 'k' + std::to_string(request % 9);
            const Pick pick = take(balancer.pick(run.now(), key));
            picks += pick.server + ' ';
            must(run.execute("request " + key));
            must(run.runFor(std::chrono::milliseconds(10 + 30 * pick.index)));
            if (request % 3 == 0) continue;
            must(run.execute("finish " + std::to_string(request)));
            must(balancer.finish(pick, run.now()));
            if (request != 20) continue;
            must(run.execute("down b"));
            must(balancer.setAvailable("b", false));
        }
        EXPECT_EQ(picks, fact(run, "picks") + ' ') << names[i];
        for (const char* server : {"a", "c", "d"})
            must(balancer.setAvailable(server, false));
        expectError(balancer.pick(run.now()), "no server", Code::refused);
    }
}

TEST(LibraryBreaker, EveryTripRuleMatchesTheSimulation) {
    const std::vector<std::string> states{"closed", "open", "half-open"};
    for (const auto& [text, rule] : {std::pair{"consecutive 5", TripRule::consecutive},
                                     {"count-window 20", TripRule::countWindow},
                                     {"time-window 10 s", TripRule::timeWindow}}) {
        auto run = play(std::string("topic breaker\nprobes 2\ntrip ") + text);
        CircuitBreakerOptions options{.trip = rule, .probes = 2};
        if (rule == TripRule::countWindow) options.windowSize = 20;
        auto breaker = take(CircuitBreaker::create(options));
        for (int call = 0; call < 300; ++call) {
            const bool fails = call % 100 > 60 || call % 7 == 0;
            must(run.execute(fails ? "run 300 ms\nfail" : "run 300 ms\nsucceed"));
            if (const auto permit = breaker.tryAcquire(run.now()))
                breaker.record(*permit, fails ? CallOutcome::failure : CallOutcome::success,
                               run.now());
            ASSERT_EQ(states.at(static_cast<std::size_t>(breaker.state())), fact(run, "state"));
        }
        EXPECT_TRUE(run.expect("openings >= 3")) << text;
    }
}

TEST(LibraryBreaker, ALargeWindowTripsOnTheExactCall) {
    auto breaker =
        take(CircuitBreaker::create({.trip = TripRule::countWindow, .windowSize = 200'000}));
    int calls = 0;
    while (const auto permit = breaker.tryAcquire({}))
        breaker.record(*permit, ++calls > 500'000 ? CallOutcome::failure : CallOutcome::success,
                       {});
    EXPECT_EQ(calls, 600'000);
}

TEST(LibraryBreaker, HandlesIgnoredLostAndLateProbes) {
    const auto at = [](int second) { return std::chrono::seconds(second - 1000); };
    auto breaker =
        take(CircuitBreaker::create({.failures = 1, .probeTimeout = std::chrono::seconds(2)}));
    breaker.record(breaker.tryAcquire(at(0)).value(), CallOutcome::failure, at(0));
    EXPECT_FALSE(breaker.tryAcquire(Timestamp::min()));
    breaker.record(breaker.tryAcquire(at(5)).value(), CallOutcome::ignored, at(5));
    const auto lost = breaker.tryAcquire(at(5)).value();
    EXPECT_FALSE(breaker.tryAcquire(at(11)));
    EXPECT_TRUE(breaker.tryAcquire(at(12)));
    breaker.record(lost, CallOutcome::success, at(12));
    EXPECT_EQ(breaker.state(), BreakerState::halfOpen);
    breaker.reset();
    EXPECT_TRUE(breaker.tryAcquire(Timestamp::max()));
}

TEST(LibraryBackoff, GrowsToTheCapAndEnds) {
    auto backoff = take(Backoff::create({.cap = Duration(300'000), .jitter = Jitter::none}, 1));
    for (const int wait : {100'000, 200'000, 300'000})
        EXPECT_EQ(backoff.next(), Duration(wait));
    EXPECT_FALSE(backoff.next());
    backoff.reset();
    EXPECT_EQ(backoff.next(), Duration(100'000));
}

TEST(LibraryBackoff, JitterCoversItsRange) {
    for (const auto& [jitter, low, high] : {std::tuple{Jitter::full, 0, 10},
                                            {Jitter::equal, 5, 10},
                                            {Jitter::decorrelated, 10, 30},
                                            {Jitter::fifth, 8, 12}}) {
        std::set<Duration> waits;
        for (unsigned seed = 1; seed < 300; ++seed)
            waits.insert(take(Backoff::create({.base = Duration(10), .jitter = jitter}, seed))
                             .next()
                             .value());
        EXPECT_EQ(waits.begin()->count(), low);
        EXPECT_EQ(waits.rbegin()->count(), high);
    }
}

TEST(LibraryAlgorithms, RejectInvalidOptions) {
    expectError(HashRing::create({}), "number of servers");
    expectError(HashRing::create({{{"a"}, {"a"}}}), "two servers");
    expectError(HashRing::create({{{"a", 0}}}), "weight");
    expectError(HashRing::create({{{"a", 1'000'000}}}), "4 million");
    expectError(HashRing::create({{{"a", 2}, {"b"}}, HashScheme::jump}), "no weights");
    expectError(HashRing::create({.servers = {{"a"}}, .tableSize = 100}), "101");
    expectError(take(HashRing::create({{{"a"}, {"b"}}, HashScheme::jump})).withoutServer("a"),
                "last server", Code::refused);
    expectError(HashRing::create({.servers = {{"a"}, {"b", 100}}, .hash = HashFunction::ketama}),
                "no virtual nodes");
    expectError(LoadBalancer::create({{{"a"}}, static_cast<BalancingPolicy>(99)}, 1), "policy");
    auto balancer = take(LoadBalancer::create({{{"a"}}}, 1));
    expectError(balancer.finish({7, "a", {}}, {}), "not open", Code::refused);
    expectError(balancer.setAvailable("z", true), "unknown server");
    expectError(CircuitBreaker::create({.failureRate = 50}), "failureRate");
    expectError(CircuitBreaker::create({.wait = Duration::min()}), "wait");
    expectError(Backoff::create({.factor = INFINITY}, 1), "factor");
}

}  // namespace
}  // namespace library_test
