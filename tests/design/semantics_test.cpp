// SPDX-License-Identifier: GPL-3.0-or-later
// The model's rules, each in a run that can be followed by hand.
#include <gtest/gtest.h>

#include "support/lab.h"

namespace lockstep::design {
namespace {

testing::Lab withClients(const std::string& rest) {
    return testing::Lab("topic design\npart users clients arrivals=none\n" + rest);
}

TEST(DesignServers, WorkThenWaitThenReject) {
    auto lab = withClients("part web service workers=2 queue=3\narrow users->web");
    lab.plays(
        "burst users 7\nexpect busy.web1 = 2 and queue.web = 3 and dropped.web = 2\n"
        "queue web 1\nexpect queue.web = 3\nworkers web 3\nexpect queue.web = 2\nrun 1 s\n"
        "expect requests.web = 7 and finished.web = 5 and overall.p99 = 20");
}

TEST(DesignServers, SlowdownCountsTheRequestsStillWaiting) {
    auto lab = withClients("part web service workers=1 slowdown=50%\narrow users->web");
    lab.plays("slow web x2\nburst users 4\nrun 1 s");
    EXPECT_EQ(lab.number("overall.p99"), 20 + 40 + 30 + 20);
}

TEST(DesignServers, AServiceHoldsItsWorkerThroughBackoff) {
    auto lab = withClients(
        "part web service\npart db database errors=100%\n"
        "arrow users->web\narrow web->db attempts=3");
    lab.plays(
        "burst users 1\nrun 150 ms\nexpect busy.web = 1 and busy.db = 0\n"
        "run until overall.failed = 1");
    EXPECT_EQ(lab.number("time"), 10 + 100 + 100 + 100 + 200 + 100);
}

TEST(DesignServers, SequentialCallsStopAtAFailureAndParallelOnesWaitForAll) {
    const std::string system =
        "part web service\npart a service errors=100%\npart b database\n"
        "arrow users->web\narrow web->a\narrow web->b\n";
    const std::string script = "burst users 1\nrun until overall.failed = 1\n";
    withClients(system + script).plays("expect time = 20 and requests.b = 0");
    withClients(system + "calls web parallel\n" + script)
        .plays("expect time = 110 and finished.b = 1");
}

TEST(DesignArrows, ATimeoutCancelsNothing) {
    auto lab = withClients(
        "part web service workers=1 service=100ms\npart db database\n"
        "arrow users->web timeout=50ms\narrow web->db");
    lab.plays(
        "burst users 2\nrun 60 ms\nexpect overall.failed = 2 and abandoned.web = 1\nrun 1 s\n"
        "expect finished.db = 2 and wasted.web = 2 and wasted.db = 0 and goodput = 0");
    EXPECT_EQ(lab.fact("timeouts.users.web"), "2");
}

TEST(DesignArrows, AResponseAtTheMomentOfTheTimeoutIsInTime) {
    withClients("part web service\narrow users->web timeout=10ms")
        .plays("burst users 1\nrun 1 s\nexpect goodput = 1");
}

TEST(DesignArrows, ABreakersRejectionIsRetried) {
    auto lab = withClients(
        "part web service\narrow users->web breaker=on attempts=4 "
        "trip=\"consecutive 2\" wait=500ms");
    lab.plays(
        "crash web\nburst users 1\nrun 350 ms\n"
        "expect state.users.web = open and attempts.users.web = 3 and requests.web = 2\n"
        "restart web\nrun 355 ms\nexpect state.users.web = half-open\n"
        "run 1 s\nexpect state.users.web = closed and goodput = 1 and calls.users.web = 1");
}

TEST(DesignBalancers, LeastConnectionsFavorsADeadServerUntilChecksFindIt) {
    auto lab = withClients(
        "part lb balancer policy=least-connections health-check=1s\n"
        "part web service servers=3\narrow users->lb\narrow lb->web");
    lab.plays(
        "crash web2\nburst users 20\nexpect requests.web2 = 18\nrun 2.5 s\nburst users 3\n"
        "expect requests.web2 = 19\nrun 1 s\nburst users 9\nexpect requests.web2 = 19\n"
        "restart web2\nrun 1 s\nburst users 3\nexpect requests.web2 = 19\n"
        "run 1 s\nadd web\nburst users 4\nexpect requests.web2 = 20 and requests.web4 = 1");
}

TEST(DesignBalancers, ARequestWithNowhereToGoFails) {
    withClients("part lb balancer\narrow users->lb")
        .plays("burst users 1\nexpect overall.failed = 1");
    withClients("part mem cache size=0\narrow users->mem")
        .plays("burst users 1\nrun 1 s\nexpect overall.failed = 1 and misses.mem = 1");
    testing::Lab("topic design\npart users clients").plays("run 9 s\nexpect overall.requests = 0");
}

constexpr const char* cacheSystem =
    "keys 1\npart mem cache\npart db database\narrow users->mem timeout=5ms\narrow mem->db\n";

TEST(DesignCaches, MissesAreNotMergedAndHoldNoCacheWorker) {
    auto lab = withClients(cacheSystem);
    lab.plays(
        "flush mem\nburst users 2\nrun 50 ms\n"
        "expect busy.mem = 0 and busy.db = 2 and keys.mem = 0 and hit-rate.mem = 0\n"
        "run 1 s\nexpect goodput = 2 and keys.mem = 1 and timeouts.users.mem = 0");
}

TEST(DesignCaches, ALateResponseFillsNothing) {
    withClients(cacheSystem)
        .plays(
            "timeout mem->db 50 ms\nflush mem\nburst users 1\nrun 1 s\n"
            "expect keys.mem = 0 and wasted.db = 1");
}

TEST(DesignCaches, AFailedLookupGoesOnAndTheFlawDeletesTheKey) {
    auto lab = withClients(cacheSystem);
    lab.plays(
        "errors mem 100%\nburst users 1\nrun 1 s\nexpect goodput = 1 and misses.mem = 0\n"
        "errors db 100%\nburst users 1\nrun 1 s\nexpect keys.mem = 1\n"
        "flaw deletes-on-error on\nburst users 1\nrun 1 s\nexpect keys.mem = 0");
}

TEST(DesignCaches, EveryCacheOfAChainIsFilled) {
    withClients(
        "keys 1\npart near cache\npart far cache\npart db database\n"
        "arrow users->near\narrow near->far\narrow far->db")
        .plays(
            "flush near\nflush far\nburst users 1\nrun 1 s\n"
            "expect keys.near = 1 and keys.far = 1 and overall.mean = 102");
}

TEST(DesignCaches, StartWithUniformAges) {
    auto lab = withClients("part mem cache size=800 ttl=10s");
    lab.plays("expect keys.mem = 800\nrun 5 s");
    EXPECT_NEAR(lab.number("keys.mem"), 400, 45);
    lab.plays("run 5 s\nttl mem none\nexpect keys.mem = 0");
}

TEST(DesignCaches, PlaceKeysAsTheRingTopicDoes) {
    for (const std::string scheme : {"ring", "mod"}) {
        auto lab = withClients("part mem cache servers=4 size=1000 scheme=" + scheme);
        testing::Lab ring("topic ring\nservers mem1 mem2 mem3 mem4\nkeys 1000\nscheme " + scheme);
        EXPECT_EQ(lab.fact("keys.mem3"), ring.fact("keys.mem3"));
        lab.plays("crash mem2");
        ring.plays("remove mem2");
        EXPECT_EQ(lab.fact("moved.fraction"), ring.fact("moved.fraction"));
    }
}

TEST(DesignCrashes, ADatabaseKeepsItsKeysOnACrashedServer) {
    withClients("part db database servers=2 workers=99\narrow users->db")
        .plays("crash db2\nburst users 99\nexpect overall.failed > 9 and moved.fraction = 0");
}

TEST(DesignCrashes, ACrashedServerFailsItsRequestsAndMakesNoMoreAttempts) {
    auto lab = withClients(
        "part web service workers=2\npart db database errors=100%\n"
        "arrow users->web\narrow web->db attempts=5");
    lab.plays(
        "burst users 3\nrun 50 ms\ncrash web1\n"
        "expect overall.failed = 3 and busy.web = 0 and busy.db = 2\n"
        "restart web\nrun 9 s\nexpect attempts.web.db = 2");
}

TEST(DesignQueues, DeliverOnlyToFreeWorkersAndKeepWhatACrashLoses) {
    auto lab = withClients(
        "part jobs queue limit=3\npart web service workers=1\n"
        "arrow users->jobs\narrow jobs->web");
    lab.plays(
        "burst users 5\nexpect goodput = 4 and dropped.jobs = 1 and queue.web = 0\n"
        "crash web\nexpect queue.jobs = 4\nrestart web\nrun 1 s\n"
        "expect finished.web = 4 and calls.jobs.web = 4 and attempts.jobs.web = 5");
}

TEST(DesignRates, CoverExactlyTheLastSecond) {
    withClients("part web service\narrow users->web")
        .plays(
            "burst users 3\nrun 999 ms\nexpect load.web = 3\nrun 1 ms\n"
            "expect load.web = 0 and goodput.rate = 3\nrun 10 ms\nexpect goodput.rate = 0");
}

std::string chainOf(int length, const std::string& partSettings, const std::string& arrowSettings) {
    std::string lines;
    std::string from = "users";
    for (int i = 0; i < length; ++i) {
        const std::string to(1, static_cast<char>('a' + i));
        lines += "part " + to + " service service=0ms " + partSettings + "\narrow " + from + "->" +
                 to + ' ' + arrowSettings + '\n';
        from = to;
    }
    return lines;
}

const std::string poisonedQueue =
    "part q queue\npart w service service=0ms errors=100%\narrow users->q\narrow q->w\n";

TEST(DesignLimits, WorkOutOfAllProportionStopsEarly) {
    for (const std::string& system :
         {chainOf(10, "servers=8 workers=1000", "fan-out=all") + "burst users 1",
          chainOf(5, "", "attempts=100 base=0ms") + "errors e 100%\nburst users 1",
          poisonedQueue + "burst users 1", poisonedQueue + "arrivals users 50",
          poisonedQueue + "burst users 500", poisonedQueue + "service w 100 us\nburst users 1",
          poisonedQueue + "service w 10 ms\nworkers w 100\narrivals users 10"}) {
        for (const char* command : {"run 600 s", "run until goodput < 0 within 600 s"}) {
            auto lab = withClients(system);
            EXPECT_NE(lab.tries(command).find("than its requests explain"), std::string::npos)
                << system;
            EXPECT_LT(lab.timeline().step(), 750'000U) << system;
        }
    }
}

TEST(DesignLimits, ExplosiveFanOutStopsBeforeItFillsTheMemory) {
    auto lab = withClients(chainOf(10, "servers=8 workers=1000", "fan-out=all") + "burst users 1");
    EXPECT_NE(lab.tries("run 1 ms").find("than its requests explain"), std::string::npos);
    EXPECT_LT(lab.timeline().step(), 100'000U);
}

TEST(DesignLimits, StormsThatEndAreNotStopped) {
    withClients(
        "part q queue\npart w service service=1ms servers=8\npart db database service=5ms\n"
        "arrow users->q\narrow q->w\narrow w->db\narrivals users 20")
        .plays("crash db\nrun 15 s\nrestart db\nrun 5 s\nexpect step > 700000 and queue.q = 0");
    withClients(chainOf(5, "", "attempts=10 base=0ms") + "errors e 100%\nburst users 1")
        .plays("run 600 s\nexpect requests.e = 100000 and overall.failed = 1");
}

TEST(DesignLimits, HeavyTrafficAndGivenNumbersOfStepsAreNotStopped) {
    withClients(chainOf(2, "", "") + "arrivals users 100000").plays("run 500 ms");
    withClients(poisonedQueue + "errors w 0%\nburst users 100000").plays("run 1 s");
    withClients(chainOf(3, "servers=8", "fan-out=all") + "arrivals users 100").plays("run 1 s");
    withClients(poisonedQueue + "service w 10 ms\nburst users 8").plays("run 100 s");
    withClients(poisonedQueue + "burst users 1").plays("step 50000");
}

TEST(DesignQueues, AMessageIsUnfinishedUntilItSucceedsOrDies) {
    auto lab = withClients(
        "part q queue receives=2\npart w service workers=1\narrow users->q\narrow q->w");
    lab.plays(
        "burst users 3\nexpect overall.queued = 3 and queue.q = 2 and overall.open = 0\n"
        "run 10 ms\nexpect overall.queued = 2\ncrash w\nexpect overall.queued = 2\n"
        "errors w 100%\nrestart w\nrun 1 s\nexpect overall.queued = 0 and dead.q = 2");
}

TEST(DesignLimits, ARunStopsPastAMillionOpenRequests) {
    testing::Lab lab(
        "topic design\npart users clients\npart web service service=1000s\n"
        "arrow users->web\nburst users 999990",
        {false, false});
    EXPECT_NE(lab.refusal("burst users 11").find("1,000,000 open"), std::string::npos);
    EXPECT_NE(lab.tries("run 60 s").find("1,000,000 open"), std::string::npos);
    EXPECT_FALSE(lab.timeline().world().next());
}

}  // namespace
}  // namespace lockstep::design
