// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of the load balancer's role, and random situations for each.
#include <fmt/format.h>

#include "exercises/balance/routing.h"
#include "exercises/runs.h"

namespace lockstep::exercises::balance {
namespace {

// In the order of `recipes`. Those from passiveCount to ejectionEnds judge a
// server's health, and the others route a new request.
enum class Branch : std::uint8_t {
    roundRobin,
    skipDown,
    draining,
    noServer,
    weighted,
    smooth,
    smoothTie,
    least,
    leastTie,
    weightedLeast,
    slowStart,
    twoChoices,
    ewma,
    sourceHash,
    ringHash,
    boundedHash,
    failTimeout,
    panic,
    passiveCount,
    retry,
    retryLimit,
    success,
    checkFall,
    checkRise,
    checkReset,
    eject,
    ejectionLimit,
    ejectionEnds,
    lastServer,
};

struct Recipe {
    Rule rule;  // without a text, it is the algorithm's rule
    Policy policy = Policy::roundRobin;
};

constexpr const char* health = "balance/health";
constexpr const char* weights = "balance/weights";
constexpr const char* least = "balance/least-connections";
constexpr const char* hashing = "balance/hashing";

constexpr Recipe recipes[] = {
    {{"round-robin", "Round robin", nullptr, "balance/round-robin",
      "balance/rotation"}},
    {{"skip-down", "Skip a server that is down",
      "The algorithm considers only the servers that are up.", health,
      "balance/active-checks"}},
    {{"draining", "Drain a removed server",
      "A removed server gets no new requests, however idle it is.", health,
      "balance/safe-removal"},
     Policy::leastConnections},
    {{"no-server", "No server is available",
      "If no server is available, reject the request at once.",
      "balance/short-version", "balance/debugging"}},
    {{"weighted", "Weighted round robin", nullptr, weights,
      "balance/weighted-picks"},
     Policy::weightedRoundRobin},
    {{"smooth", "Smooth weighted round robin", nullptr, weights,
      "balance/weighted-picks"},
     Policy::smoothWeightedRoundRobin},
    {{"smooth-tie", "A tie between scores", nullptr, weights,
      "balance/weighted-picks"},
     Policy::smoothWeightedRoundRobin},
    {{"least", "Least connections", nullptr, least, "balance/least-busy"},
     Policy::leastConnections},
    {{"least-tie", "A tie between counts", nullptr, least,
      "balance/least-busy"},
     Policy::leastConnections},
    {{"weighted-least", "Weighted least connections", nullptr, least,
      "balance/least-busy"},
     Policy::weightedLeastConnections},
    {{"slow-start", "Slow start",
      "In slow start, divide a server's count by the fraction of its weight "
      "that it has reached.",
      least, "balance/least-busy"},
     Policy::leastConnections},
    {{"two-choices", "Power of two choices", nullptr, "balance/two-choices",
      "balance/sampling"},
     Policy::twoChoices},
    {{"ewma", "Peak EWMA", nullptr, "balance/slow-server", "balance/ewma-cost"},
     Policy::ewma},
    {{"source-hash", "Source hash", nullptr, hashing,
      "balance/sticky-sessions"},
     Policy::sourceHash},
    {{"ring-hash", "Ring hash", nullptr, hashing, "balance/sticky-sessions"},
     Policy::ringHash},
    {{"bounded-hash", "Bounded loads", nullptr, hashing,
      "balance/sticky-sessions"},
     Policy::boundedHash},
    {{"fail-timeout", "The fail timeout",
      "Skip a server that has reached the failure limit until the fail timeout "
      "has passed.",
      health, "balance/passive-checks"}},
    {{"panic", "The panic threshold",
      "If the share of healthy servers is below the panic threshold, ignore "
      "health status.",
      health, "balance/safe-removal"}},
    {{"passive-count", "Passive health checks",
      "Mark a server down when its failures reach the limit.", health,
      "balance/passive-checks"}},
    {{"retry", "Retry on another server",
      "Retry on the next server in the rotation that has not already failed "
      "this request.",
      health, "balance/passive-checks"}},
    {{"retry-limit", "Give up on a request",
      "Give up once a request has used all of its attempts.", health,
      "balance/passive-checks"}},
    {{"success", "A success after failures",
      "A success always resets a count of failures in a row. It clears a count "
      "toward the failure limit only after the fail timeout.",
      health, "balance/passive-checks"}},
    {{"check-fall", "Failed health checks",
      "Mark a server down when its failed checks in a row reach the unhealthy "
      "threshold.",
      health, "balance/active-checks"}},
    {{"check-rise", "Passed health checks",
      "Bring a server back when its passed checks in a row reach the healthy "
      "threshold.",
      health, "balance/active-checks"}},
    {{"check-reset", "Only consecutive checks count",
      "One check with the opposite result resets the count.", health,
      "balance/active-checks"}},
    {{"eject", "Outlier detection",
      "Eject a server when its failures in a row reach the threshold.", health,
      "balance/safe-removal"}},
    {{"ejection-limit", "The ejection limit",
      "Keep a failing server if ejecting it would exceed the ejection limit.",
      health, "balance/safe-removal"}},
    {{"ejection-ends", "Ejections get longer",
      "A server's nth ejection lasts n times the base ejection time.", health,
      "balance/safe-removal"}},
    {{"last-server", "Only one server is available",
      "Use the last available server, however busy it is. Reject a request "
      "only if there is none.",
      "balance/short-version", "balance/debugging"}},
};
static_assert(std::size(recipes) ==
              static_cast<std::size_t>(Branch::lastServer) + 1);

// Writes a round with three servers, of which one is the subject.
struct Draft {
    Branch branch;
    Random& random;
    int subject = between(random, 0, 2);
    Round round = {};

    char server(int offset = 0) const {
        return static_cast<char>('a' + (subject + offset) % 3);
    }
    bool flip() { return random.below(2) == 0; }
    int set(const char* name, int low, int high, const char* unit = "") {
        const int value = between(random, low, high);
        round.header += fmt::format("{} {}{}\n", name, value, unit);
        return value;
    }
    void give(int offset, std::string_view options) {
        round.header += fmt::format("given {} {}\n", server(offset), options);
    }
    void act(const char* verb) {
        round.setup += fmt::format("{} {}\n", verb, server());
    }
    void pause(int seconds) {
        round.setup += fmt::format("run {} s\n", seconds);
    }
    // Pauses a little more or a little less than this.
    void pauseAround(int seconds) {
        const int offset = between(random, 2, 4);
        pause(flip() ? seconds + offset : seconds - offset);
    }
    void hint(Branch first, Branch last) {
        for (auto at = static_cast<std::size_t>(first);
             at <= static_cast<std::size_t>(last); ++at)
            round.hint += fmt::format("{}{}", round.hint.empty() ? "" : " ",
                                      recipes[at].rule.text);
    }

    void excludeServers() {
        const char* dead = "state=checked-down condition=hangs";
        if (branch == Branch::draining) give(0, "state=down active=0");
        const bool hashes =
            branch == Branch::sourceHash || branch == Branch::ringHash;
        if (branch == Branch::skipDown || (hashes && flip())) give(0, dead);
        if (branch == Branch::skipDown && random.below(3) == 0) give(1, dead);
        for (int at = 0; branch == Branch::noServer && at < 3; ++at)
            give(at, dead);
        if (branch == Branch::lastServer) {
            give(0, dead);
            give(between(random, 1, 2), dead);
        }
        if (branch == Branch::panic) {
            // In panic mode, the health checks turn out to be wrong.
            const int down = between(random, 1, 2);
            const bool panics = set("panic", 3, 8, "0 %") * 3 > (3 - down) * 10;
            for (int at = 0; at < down; ++at)
                give(at, panics ? "state=checked-down" : dead);
            hint(branch, branch);
        } else if (branch == Branch::failTimeout) {
            set("max-fails", 1, 3);
            const int timeout = set("fail-timeout", 6, 12, " s");
            const bool isOver = flip();
            give(0, isOver ? "state=failed" : "state=failed condition=hangs");
            pause(timeout + between(random, 2, 4) * (isOver ? 1 : -1));
            hint(branch, branch);
        } else if (branch == Branch::slowStart) {
            round.header += "slow-start 20 s\n";
            give(0, "state=down active=1");
            act("up");
            pause(flip() ? 5 : 10);
            hint(branch, branch);
        }
    }

    void routing(Policy policy) {
        const bool rotates =
            policy == Policy::weightedRoundRobin || keepsScores(policy);
        if (rotates)
            round.setup = fmt::format("burst {}\n", between(random, 1, 8));
        for (int at = 0; !rotates && at < 3; ++at) {
            give(at, fmt::format("active={}", between(random, 1, 6)));
            if (policy == Policy::ewma)
                give(at, fmt::format("latency={}0ms", between(random, 1, 6)));
        }
        if (policy == Policy::roundRobin || policy == Policy::leastConnections)
            give(2, "turn=1");
        round.hint = textOf(policy).rule;
        if (keepsScores(policy))
            round.hint +=
                " Then subtract the total weight from the winner's score.";
        excludeServers();
        hint(Branch::noServer, Branch::noServer);
        round.outcome = "request";
        if (asksWho(policy))
            round.outcome += fmt::format(" c{}", between(random, 1, 99));
        round.text = fmt::format("A request arrives. Your algorithm: **{}**.",
                                 textOf(policy).name);
    }

    // Fails the subject's oldest open requests, and returns the next one.
    int failRequests(int first, int count) {
        while (count-- > 0)
            round.setup += fmt::format("fail {}\n", first++);
        return first;
    }

    void failure() {
        const int limit = set("max-fails", 2, 4);
        const int earlier = between(random, limit - 2, limit - 1);
        give(0, fmt::format("active={}", earlier + 1));
        give(between(random, 0, 2), "turn=1");
        const int number = failRequests(1, earlier);
        round.outcome = fmt::format("fail {}", number);
        round.text =
            "A server returns an error. The request is safe to repeat.";
        hint(Branch::passiveCount, Branch::retryLimit);
        if (branch == Branch::passiveCount && flip()) return;
        const int tries = set("next-tries", 2, 3);
        round.setup += "next-server on\n";
        if (branch == Branch::passiveCount) return;
        const int retries = branch == Branch::retryLimit
                                ? tries - 1
                                : between(random, 0, tries - 2);
        round.setup += repeat(round.outcome + '\n', retries);
        round.setup += repeat("request\n", between(random, 0, 2));
    }

    void success() {
        const bool isOutlier = flip();
        if (isOutlier) round.header += "max-fails 0\nejection-most 50 %\n";
        const int earlier = set(isOutlier ? "outlier" : "max-fails", 3, 4) - 1;
        give(0, fmt::format("active={} turn=next", earlier));
        round.outcome = fmt::format("finish {}", failRequests(1, earlier));
        pauseAround(10);
        round.setup += "request\n";
        round.text =
            "A server that failed earlier requests now responds correctly.";
        hint(branch, branch);
    }

    void check() {
        round.header += "max-fails 0\nhealth-check 2 s\n";
        const int fall = set("fall", 2, 4);
        const int rise = set("rise", 2, 4);
        const bool resets = branch == Branch::checkReset;
        const bool isDown = resets ? flip() : branch == Branch::checkRise;
        give(0, isDown ? "state=checked-down" : "condition=crashed");
        const int needed = isDown ? rise : fall;
        round.setup = repeat("check\n", needed - (resets || flip() ? 1 : 2));
        if (resets) act(isDown ? "crash" : "restart");
        round.outcome = "check";
        round.text =
            "A health check has finished. Update your count, and then the "
            "server's status.";
        hint(Branch::checkFall, Branch::checkReset);
    }

    void ejection() {
        round.header += "max-fails 0\nsweep 10 min\n";
        const int threshold = set("outlier", 2, 4);
        const int base = 10 * set("ejection-time", 1, 3, "0 s");
        const bool isLimited = branch == Branch::ejectionLimit;
        const bool ejectsOther =
            isLimited || (branch == Branch::eject && flip());
        set("ejection-most", ejectsOther && !isLimited ? 7 : 4,
            isLimited ? 6 : 8, "0 %");
        const int earlier = between(random, 0, 2);
        // Request numbers follow the order of the servers.
        const bool isOtherFirst = ejectsOther && subject == 2;
        const int count = (earlier + 1) * threshold;
        give(0, fmt::format("active={}", count));
        if (ejectsOther) give(1, fmt::format("active={}", threshold));
        int next = isOtherFirst ? threshold + 1 : 1;
        for (int times = 1; times <= earlier; ++times) {
            next = failRequests(next, threshold);
            pause(base * times);
            round.setup += "sweep\n";
        }
        if (ejectsOther) failRequests(isOtherFirst ? 1 : count + 1, threshold);
        const bool isEarly = branch == Branch::eject && random.below(5) == 0;
        round.outcome = fmt::format(
            "fail {}", failRequests(next, threshold - (isEarly ? 2 : 1)));
        round.text =
            "A server returns another error. You use outlier detection.";
        hint(Branch::eject, Branch::ejectionEnds);
        if (branch != Branch::ejectionEnds) return;
        round.setup += round.outcome + '\n';
        pauseAround(base * (earlier + 1));
        round.outcome = "sweep";
        round.text =
            "It is time to review an ejected server. You cannot see whether it "
            "has recovered.";
    }
};

// Whether the rule decides this pick, and a simpler rule would often not do.
bool isInstructive(Branch branch, const Routing& routing) {
    if (!routing.pick) return true;
    const World& world = routing.world;
    bool isTied = false;
    bool isLeastBusy = true;
    for (const ServerId id : serversOf(world)) {
        isTied |= routing.isTiedWithPick(id);
        isLeastBusy &=
            world.server(id).conns >= world.server(*routing.pick).conns;
    }
    if (isTied != (branch == Branch::smoothTie || branch == Branch::leastTie))
        return false;
    const bool mayBeEasy = world.setup->scenario.seed % 5 == 0;
    if (branch == Branch::boundedHash)
        return mayBeEasy || routing.scores.size() > 1;
    const bool weighsLoad =
        branch >= Branch::weightedLeast && branch <= Branch::ewma;
    return mayBeEasy || !weighsLoad || !isLeastBusy;
}

std::string drawServers(Policy policy, Random& random) {
    const bool hasWeights = usesWeights(policy);
    std::string header = "topic balance\nservers";
    for (const char name : {'a', 'b', 'c'})
        header +=
            fmt::format(" {}:{}", name, hasWeights ? between(random, 1, 4) : 1);
    header += "\nlabel a A\nlabel b B\nlabel c C";
    return header + fmt::format("\nseed {}\npolicy {}\n",
                                between(random, 1, 999),
                                core::Topic::declared()
                                    .dials[0]
                                    .info()
                                    .choices[static_cast<std::size_t>(policy)]);
}

std::optional<Round> generate(std::size_t rule, Random& random,
                              const Catalog& catalog) {
    const auto branch = static_cast<Branch>(rule);
    const bool routes =
        branch < Branch::passiveCount || branch > Branch::ejectionEnds;
    for (int attempt = 0; attempt < 30; ++attempt) {
        Draft draft{branch, random};
        Round& round = draft.round;
        round.header = drawServers(recipes[rule].policy, random);
        round.exercise = "node";
        round.title = "You are the load balancer";
        round.panels = {"servers"};
        if (routes) {
            draft.routing(recipes[rule].policy);
            const auto run =
                runScript(round.header + round.setup + round.outcome, catalog);
            if (!run) break;
            const auto before = run->before().clone();
            before->setNow(run->time());
            if (!isInstructive(
                    branch, {*before, symbolOf(run->actionAt(run->step()).n)}))
                continue;
        } else if (branch >= Branch::eject) {
            draft.ejection();
        } else if (branch >= Branch::checkFall) {
            draft.check();
        } else if (branch == Branch::success) {
            draft.success();
        } else {
            draft.failure();
        }
        return round;
    }
    return {};
}

}  // namespace

void addTo(Registry& registry) {
    registry.exercises.insert(
        registry.exercises.end(),
        {{"balance", "picks", "", "Fill in the server that gets each request.",
          false, buildPicks},
         {"balance", "scores", "",
          "Fill in each pick, and every server's score or count afterward.",
          false, buildScores},
         {"balance", "eligible", "",
          "Mark the servers that can receive new requests.", true,
          buildEligible},
         {"balance", "moved", "",
          "Mark the clients that move to a different server.", true,
          buildMoved},
         {"balance", "node", "", "You are the load balancer. What do you do?",
          false, buildNode}});
    Role role{"balance", "balancer", "Load balancer", {}, generate};
    for (const Recipe& recipe : recipes) {
        role.rules.push_back(recipe.rule);
        if (!recipe.rule.text)
            role.rules.back().text = textOf(recipe.policy).rule;
    }
    registry.roles.push_back(std::move(role));
}

}  // namespace lockstep::exercises::balance
