// SPDX-License-Identifier: GPL-3.0-or-later
// The bottleneck, against loads and capacities that are calculated here from each design.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "kernel/random.h"
#include "support/lab.h"

namespace lockstep::design {
namespace {

std::string bottleneckOf(const std::string& script) {
    return testing::Lab("topic design\n" + script, {false, false}).fact("bottleneck");
}

// A tree of services and databases, with balancers and queues on some of its arrows.
class RandomTree {
public:
    explicit RandomTree(std::uint64_t seed) : random_(seed), rate_(oneOf({20, 50, 100})) {
        script_ = fmt::format("seed {}\nzipf 0\npart users clients arrivals={}\n", seed, rate_);
        addCallee("users", 0);
    }

    const std::string& script() const { return script_; }

    // Empty if the answer is too close to call.
    std::string expected() const {
        std::vector<std::pair<double, std::string>> sorted = utilizations_;
        std::sort(sorted.rbegin(), sorted.rend());
        const double worst = sorted[0].first;
        if (worst < 0.7) return "none";
        const bool isClear = worst > 1.2 && (sorted.size() == 1 || worst > 1.3 * sorted[1].first);
        return isClear ? sorted[0].second : "";
    }

private:
    int oneOf(std::initializer_list<int> choices) {
        return choices.begin()[random_.below(choices.size())];
    }
    std::string newName() { return {static_cast<char>('a' + parts_++)}; }

    // Returns the seconds for which a call holds its caller, if it waits nowhere.
    double addCallee(std::string caller, int depth) {
        const bool isLeaf = depth == 2 || parts_ > 4 || random_.below(4) == 0;
        const std::uint64_t front = isLeaf ? 0 : random_.below(3);
        const bool isQueued = front == 2;
        if (front > 0) {
            const std::string name = newName();
            script_ += fmt::format("part {0} {1}\narrow {2}->{0}\n", name,
                                   isQueued ? "queue" : "balancer", caller);
            caller = name;
        }
        const std::string name = newName();
        const int servers = oneOf({1, 1, 2, 3});
        const int workers = oneOf({1, 2, 4, 8, 16, 200});
        const int service = oneOf({2, 10, 30, 80});
        const bool isParallel = !isLeaf && random_.below(2) == 0;
        script_ += fmt::format(
            "part {0} {1} servers={2} workers={3} service={4}ms{5}{6}\narrow {7}->{0}\n", name,
            isLeaf ? "database" : "service", servers, workers, service,
            isParallel ? " calls=parallel" : "",
            random_.below(3) == 0 ? " service-distribution=exponential" : "", caller);
        double calls = 0;
        for (int count = isLeaf ? 0 : oneOf({1, 2}); count > 0; --count) {
            const double call = addCallee(name, depth + 1);
            calls = isParallel ? std::max(calls, call) : calls + call;
        }
        const double held = service / 1000.0 + calls;
        utilizations_.emplace_back(rate_ * held / (servers * workers), name);
        return isQueued ? 0 : held;
    }

    Random random_;
    int rate_;
    int parts_ = 0;
    std::string script_;
    std::vector<std::pair<double, std::string>> utilizations_;
};

TEST(DesignBottleneck, IsThePartWithTheHighestUtilizationInRandomDesigns) {
    int overloaded = 0;
    int healthy = 0;
    for (std::uint64_t seed = 1; seed <= 400; ++seed) {
        const RandomTree tree(seed);
        const std::string expected = tree.expected();
        if (expected.empty()) continue;
        ++(expected == "none" ? healthy : overloaded);
        EXPECT_EQ(bottleneckOf(tree.script() + "run 20 s"), expected) << tree.script();
    }
    EXPECT_GT(overloaded, 100);
    EXPECT_GT(healthy, 50);
}

const std::string shop =
    "part users clients arrivals=60\npart web service workers=4 service=2ms\n"
    "part db database workers=2 service=50ms\narrow users->web\narrow web->db\n";

TEST(DesignBottleneck, DoesNotDependOnWhereTheBacklogSits) {
    for (const char* change : {"", "workers web 2", "workers web 1000", "queue web 3", "queue db 0",
                               "timeout users->web 1 s", "arrivals users none\nburst users 2000"})
        EXPECT_EQ(bottleneckOf(shop + change + "\nrun 20 s"), "db") << change;
}

TEST(DesignBottleneck, IsTheCallerWhoseWorkersLeaveItsCalleeIdle) {
    EXPECT_EQ(bottleneckOf(shop + "workers db 10\nworkers web 2\nrun 10 s"), "web");
}

TEST(DesignBottleneck, IsGoneOnceTheBacklogHasDrained) {
    EXPECT_EQ(bottleneckOf(shop + "queue web 3\nrun 10 s\narrivals users 10\nrun 5 s"), "none");
}

TEST(DesignBottleneck, CountsRetriesHotKeysAndCacheHits) {
    const std::string calm = shop + "arrivals users 26\nworkers web 6\n";
    EXPECT_EQ(bottleneckOf(calm + "run 20 s"), "none");
    EXPECT_EQ(bottleneckOf(calm + "errors db 60%\nattempts web->db 5\nbase web->db 0 ms\nrun 20 s"),
              "db");
    EXPECT_EQ(bottleneckOf(shop + "keys 1\nservers db 4\nrun 20 s"), "db");
    const std::string cached =
        "keys 100\nzipf 0\npart users clients arrivals=100\npart web service workers=6 "
        "service=2ms\n"
        "part mem cache\npart db database workers=2 service=50ms\narrow users->web\n"
        "arrow web->mem\narrow mem->db\n";
    EXPECT_EQ(bottleneckOf(cached + "run 20 s"), "none");
    EXPECT_EQ(bottleneckOf(cached + "size mem 20\nrun 20 s"), "db");
}

TEST(DesignBottleneck, CountsTheCallsThatABreakerSheds) {
    for (const char* change :
         {"timeout web->db 100 ms\nbreaker web->db on",
          "timeout web->db 100 ms\nbreaker web->db on\nattempts web->db 3\nbase web->db 0 ms",
          "timeout users->web 300 ms\nbreaker users->web on"}) {
        testing::Lab lab("topic design\n" + shop + "workers web 100\n" + change + "\nrun 3 s",
                         {false, false});
        for (int second = 0; second < 30; ++second) {
            lab.plays("run 1 s");
            EXPECT_EQ(lab.fact("bottleneck"), "db") << change << ' ' << second;
        }
    }
    EXPECT_EQ(
        bottleneckOf(shop + "arrivals users 20\nerrors db 100%\nbreaker web->db on\nrun 20 s"),
        "none");
}

TEST(DesignBottleneck, IsAPartWhoseServersAreAllDown) {
    const std::string calm = shop + "arrivals users 5\nservers db 2\nrun 2 s\n";
    const std::pair<const char*, const char*> cases[] = {{"crash db", "db"},
                                                         {"breaker web->db on\ncrash db", "db"},
                                                         {"crash web", "web"},
                                                         {"crash db\ncrash web", "web"},
                                                         {"crash db1", "none"},
                                                         {"crash db\narrivals users none", "none"},
                                                         {"crash db\nrun 5 s\nrestart db", "none"}};
    for (const auto& [change, expected] : cases)
        EXPECT_EQ(bottleneckOf(calm + change + "\nrun 10 s"), expected) << change;
}

TEST(DesignBottleneck, IsACrashedCacheOnlyIfThePartBehindItKeepsUp) {
    const std::string cached =
        "part users clients arrivals=60\npart web service workers=100\npart mem cache\n"
        "part db database service=50ms\narrow users->web\narrow web->mem\narrow mem->db\n";
    EXPECT_EQ(bottleneckOf(cached + "workers db 10\ncrash mem\nrun 10 s"), "mem");
    EXPECT_EQ(bottleneckOf(cached + "workers db 2\ncrash mem\nrun 10 s"), "db");
}

TEST(DesignBottleneck, IsBehindTheQueueThatHoldsTheBacklog) {
    const std::string jobs =
        "part users clients arrivals=20\npart q queue\npart work service workers=4\n"
        "part db database workers=8\narrow users->q\narrow q->work\narrow work->db\n";
    EXPECT_EQ(bottleneckOf(jobs + "run 20 s"), "none");
    for (const char* change :
         {"workers work 1", "workers work 1\nlimit q 2", "crash work", "errors db 70%"})
        EXPECT_EQ(bottleneckOf(jobs + change + "\nrun 20 s"), "work") << change;
    for (const char* change : {"workers db 1", "crash db"})
        EXPECT_EQ(bottleneckOf(jobs + change + "\nrun 20 s"), "db") << change;
}

}  // namespace
}  // namespace lockstep::design
