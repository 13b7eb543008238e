// SPDX-License-Identifier: GPL-3.0-or-later
// Input that is valid but has no effect, or probably not the intended one.
#include "library/support.h"

namespace library_test {
namespace {

using namespace lockstep::api;
using std::chrono::seconds;

// The options that the warnings name, separated by spaces.
std::string namesIn(const std::vector<std::string>& warnings) {
    std::string names;
    for (const std::string& line : warnings)
        names += (names.empty() ? "" : " ") + line.substr(0, line.find(" has no effect"));
    return names;
}

template <class T>
std::string ignoredBy(Result<T> created) {
    return namesIn(take(std::move(created)).warnings());
}

template <class T>
std::string refusedBy(const Result<T>& created) {
    return created ? "" : namesIn({created.error().message});
}

TEST(LibraryWarnings, ABreakerRefusesWhatItsTripRuleDoesNotUse) {
    const auto refused = [](const CircuitBreakerOptions& options) {
        return refusedBy(CircuitBreaker::create(options));
    };
    EXPECT_EQ(refused({.slowCall = seconds(1)}), "slowCall");
    EXPECT_EQ(refused({.slowRate = 0.2}), "slowRate");
    EXPECT_EQ(refused({.failureRate = 0.1}), "failureRate");
    EXPECT_EQ(refused({.minimumCalls = 2}), "minimumCalls");
    EXPECT_EQ(refused({.windowSize = 20}), "windowSize");
    EXPECT_EQ(refused({.trip = TripRule::countWindow, .windowDuration = seconds(1)}),
              "windowDuration");
    EXPECT_EQ(refused({.trip = TripRule::countWindow, .minimumCalls = 101}), "minimumCalls");
    EXPECT_EQ(refused({.trip = TripRule::timeWindow, .failures = 3}), "failures");
    EXPECT_EQ(refused({.trip = TripRule::timeWindow, .slowCall = seconds(1)}), "");
    EXPECT_EQ(ignoredBy(CircuitBreaker::create()), "");
    EXPECT_EQ(ignoredBy(CircuitBreaker::create({.seed = 2})), "seed");
    EXPECT_EQ(ignoredBy(CircuitBreaker::create({.waitJitter = 0.1, .seed = 2})), "");
}

std::string picksWith(const LoadBalancerOptions& options) {
    LoadBalancer balancer = take(LoadBalancer::create(options, 1));
    std::string servers;
    for (int i = 0; i < 300; ++i) {
        const Pick pick = take(balancer.pick(seconds(i), std::to_string(i)));
        servers += pick.server;
        if (i % 3 != 0) must(balancer.finish(pick, seconds(i) + Duration(i * 7919 % 1000)));
    }
    return servers;
}

TEST(LibraryWarnings, ABalancerOptionChangesThePicksOrIsRefused) {
    const std::vector<Server> equal{{"a"}, {"b"}, {"c"}};
    const std::map<std::string, LoadBalancerOptions> changes{
        {"weight", {.servers = {{"a", 5}, {"b"}, {"c"}}}},
        {"choices", {.servers = equal, .choices = 3}},
        {"decay", {.servers = equal, .decay = seconds(1)}},
        {"virtualNodes", {.servers = equal, .virtualNodes = 3}},
        {"bound", {.servers = equal, .bound = 1}},
        {"tableSize", {.servers = equal, .tableSize = 7}}};
    for (int policy = 0; policy <= static_cast<int>(BalancingPolicy::maglev); ++policy) {
        for (auto [name, options] : changes) {
            options.policy = static_cast<BalancingPolicy>(policy);
            if (const auto created = LoadBalancer::create(options, 1)) {
                EXPECT_NE(picksWith(options), picksWith({equal, options.policy})) << name << policy;
            } else {
                EXPECT_EQ(refusedBy(created), name) << policy;
            }
        }
    }
}

TEST(LibraryWarnings, AHashSchemeRefusesWhatItDoesNotUse) {
    HashRingOptions options{.servers = {{"a"}, {"b"}}, .virtualNodes = 3, .tableSize = 7};
    EXPECT_EQ(refusedBy(HashRing::create(options)), "tableSize");
    options.scheme = HashScheme::maglev;
    EXPECT_EQ(refusedBy(HashRing::create(options)), "virtualNodes");
    options.scheme = HashScheme::ring;
    options.hash = HashFunction::ketama;
    EXPECT_EQ(refusedBy(HashRing::create(options)), "virtualNodes");
}

TEST(LibraryWarnings, ABackoffRefusesWhatItsScheduleDoesNotUse) {
    const auto refused = [](const BackoffOptions& options) {
        return refusedBy(Backoff::create(options, 1));
    };
    EXPECT_EQ(refused({.base = seconds(1), .factor = 3, .cap = seconds(5)}), "");
    EXPECT_EQ(refused({.growth = BackoffGrowth::linear, .factor = 3}), "factor");
    EXPECT_EQ(refused({.growth = BackoffGrowth::linear, .jitter = Jitter::decorrelated}), "growth");
    EXPECT_EQ(refused({.base = seconds(60)}), "base");
    EXPECT_EQ(ignoredBy(Backoff::create(
                  {.cap = seconds(1), .jitter = Jitter::none, .maxAttempts = 1}, 1)),
              "jitter cap");
}

TEST(LibraryWarnings, ASearchRefusesWhatItsOrderDoesNotUse) {
    SearchOptions options{.topic = "raft", .maxStates = 9, .walks = 9, .threads = 2};
    EXPECT_EQ(refusedBy(findCounterexample(options)), "walks");
    options.order = SearchOrder::randomWalks;
    EXPECT_EQ(refusedBy(findCounterexample(options)), "maxStates");
    EXPECT_EQ(refusedBy(findCounterexample(
                  {.topic = "raft", .settings = {{"loss", "10%"}}, .maxStates = 9})),
              "loss");
    options.order = SearchOrder::depthFirst;
    EXPECT_EQ(namesIn(options.warnings()), "threads");
}

TEST(LibraryWarnings, NameASimulationSettingUntilItTakesEffect) {
    for (const Topic& topic : topics())
        EXPECT_EQ(ignoredBy(Simulation::create({.topic = topic.id})), "") << topic.id;
    Simulation run = play("topic breaker\nfailure-rate 10%");
    EXPECT_EQ(namesIn(run.warnings()), "failure-rate");
    must(run.set("slow-rate", "10%"));
    EXPECT_EQ(namesIn(run.warnings()), "failure-rate slow-rate");
    must(run.set("trip", "count-window 10"));
    EXPECT_EQ(namesIn(run.warnings()), "");
    EXPECT_EQ(namesIn(play("topic raft\nservers a:2 b\nloss 1%\nloss 2%").warnings()),
              "loss 1% weight");
    EXPECT_EQ(namesIn(play("topic balance\nservers a:2 b\npolicy two-choices").warnings()),
              "weight");
    EXPECT_EQ(namesIn(play("topic ring\nservers a:2 b").warnings()), "");
}

TEST(LibraryWarnings, ExplainACountThatWasReadAsAName) {
    const std::map<std::string, std::string> fixes{
        {"keys 10,000", "keys 10000,"}, {"keys 1k", "keys 1000,"},
        {"keys 1e4", "keys 10000,"},    {"keys 1.5K", "keys 1500,"},
        {"keys 10 000", "keys 10000,"}, {"keys 1_000", "keys 1000,"},
        {"keys 1M", "keys 1000000,"},   {"keys 50 keys", "keys 50,"},
        {"keys ten", "digits"},         {"keys 10.000", "digits"},
        {"keys a,b,c", "spaces"},       {"servers 1k", "servers 1000,"}};
    for (const auto& [line, fix] : fixes)
        EXPECT_THAT(play("topic ring\n\n" + line).warnings(),
                    testing::ElementsAre(
                        testing::AllOf(testing::StartsWith("line 3: "), testing::HasSubstr(fix))))
            << line;
    for (const std::string line : {"keys 1000", "keys \"1k\"", "keys k1", "keys 1-josh",
                                   "keys 10 200", "keys one two", "servers 1", "servers \"1k\""})
        EXPECT_THAT(play("topic ring\n" + line).warnings(), testing::IsEmpty()) << line;

    Simulation run = play("topic ring\nservers a\nlookup x\nkeys 1k");
    EXPECT_EQ(fact(run, "keys.a"), "1");
    must(run.set("keys", "2k"));
    EXPECT_THAT(run.warnings(), testing::ElementsAre(testing::StartsWith("line 4: "),
                                                     testing::HasSubstr("keys 2000")));
}

}  // namespace
}  // namespace library_test
