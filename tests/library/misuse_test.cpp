// SPDX-License-Identifier: GPL-3.0-or-later
// A caller's mistakes must not turn into wrong results.
#include <set>

#include "library/support.h"
#include "support/paths.h"

namespace library_test {
namespace {

using namespace lockstep::api;

LoadBalancer balancerOfOne() { return take(LoadBalancer::create({{{"a"}}}, 1)); }

TEST(LibraryMisuse, EachPickFinishesOnceInAnyOrder) {
    LoadBalancer balancer = balancerOfOne();
    std::vector<Pick> picks;
    std::set<std::size_t> finished;
    for (int i = 0; i < 2000; ++i) {
        if (i % 3 == 0) picks.push_back(take(balancer.pick({})));
        const std::size_t which =
            (static_cast<std::size_t>(i) * 7919 % 1009) % picks.size();  // a scrambled order
        ASSERT_EQ(balancer.finish(picks[which], {}).ok(), finished.insert(which).second) << i;
    }
    LoadBalancer other = balancerOfOne();
    must(other.pick({}));
    expectError(other.finish(picks[0], {}), "not open", Code::refused);
}

TEST(LibraryMisuse, APickStillUnpacksIntoThreeFields) {
    LoadBalancer balancer = balancerOfOne();
    const auto [index, server, started] = take(balancer.pick({}));
    Pick rebuilt{index, "", started};
    auto& [sameIndex, name, sameTime] = rebuilt;
    name = server;
    EXPECT_TRUE(balancer.finish(rebuilt, {}));
    EXPECT_FALSE(balancer.finish(rebuilt, {}));
}

TEST(LibraryMisuse, APermitCountsOnceAndOnlyAtItsBreaker) {
    CircuitBreaker breaker = take(CircuitBreaker::create({.failures = 2}));
    CircuitBreaker other = take(CircuitBreaker::create({.failures = 1}));
    const auto first = breaker.tryAcquire({}).value();
    const auto second = breaker.tryAcquire({}).value();
    ASSERT_TRUE(other.tryAcquire({}));
    other.record(first, CallOutcome::failure, {});
    EXPECT_EQ(other.state(), BreakerState::closed);
    for (int i = 0; i < 5; ++i)
        breaker.record(second, CallOutcome::failure, {});
    EXPECT_EQ(breaker.state(), BreakerState::closed);
    other = std::move(breaker);
    other.record(first, CallOutcome::failure, {});
    EXPECT_EQ(other.state(), BreakerState::open);
}

TEST(LibraryMisuse, ReadingAFailedResultReportsItsDiagnostic) {
    const auto failed = Simulation::create({.topic = "rafd"});
    EXPECT_THAT([&] { return failed->now(); }, testing::ThrowsMessage<std::bad_optional_access>(
                                                   testing::HasSubstr(failed.error().message)));
}

TEST(LibraryMisuse, TheClockStopsAtTheEndOfARecording) {
    const auto folder = lockstep::testing::sourceFolder() / "tests/maelstrom/saved";
    for (const auto& file : std::filesystem::directory_iterator(folder)) {
        if (file.path().extension() != ".lockstep") continue;
        SCOPED_TRACE(file.path());
        Simulation run = take(Simulation::load(file.path().string()));
        EXPECT_THAT(run.warnings(), testing::IsEmpty());
        const Duration hour = std::chrono::hours(1);
        expectError(run.runFor(hour), "recording ends", Code::refused);
        expectError(run.runUntil("step = 0"), "recording ends", Code::refused);
        expectError(run.execute("idle 100 s"), "recording ends", Code::refused);
        must(run.runUntil("step > 0"));
        must(run.seek(0));
        must(run.runUntil("step = 2"));
        expectError(run.runFor(hour), "recording ends", Code::refused);
        EXPECT_LT(run.now(), hour);
    }
    const Simulation saved = take(Simulation::load((folder / "pn_counter.lockstep").string()));
    EXPECT_THAT(play(saved.script() + "run 100 s").warnings(),
                testing::ElementsAre(testing::HasSubstr("recording ends")));
    EXPECT_TRUE(play("topic maelstrom").runFor(std::chrono::seconds(1)));
}

}  // namespace
}  // namespace library_test
