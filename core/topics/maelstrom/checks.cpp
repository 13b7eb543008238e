// SPDX-License-Identifier: GPL-3.0-or-later
#include "maelstrom/checks.h"

#include <algorithm>
#include <set>
#include <string>

#include "base/text.h"
#include "kernel/short_text.h"
#include "maelstrom/json.h"
#include "maelstrom/output_text.h"

namespace lockstep::maelstrom {
namespace {

const Request* justSucceeded(const World& before, const World& after,
                             RequestType type) {
    const Request* request = justCompleted(before, after);
    const bool matches =
        request && request->type == type && request->outcome == Outcome::ok;
    return matches ? request : nullptr;
}

void checkResponse(const World& before, const World& after,
                   const Breach& broken) {
    const Request* request = justCompleted(before, after);
    if (!request || request->outcome != Outcome::malformed) return;
    broken("{server}'s response to {request} is malformed: {problem}.",
           request->node, brief(after, describeRequest(after, *request)),
           request->result);
}

void checkEcho(const World& before, const World& after, const Breach& broken) {
    const Request* echo = justSucceeded(before, after, RequestType::echo);
    if (!echo || echo->result == echo->value) return;
    broken("{server} was asked to echo {sent}, but returned {returned}.",
           echo->node, brief(after, echo->value), brief(after, echo->result));
}

void checkUniqueIds(const World& before, const World& after,
                    const Breach& broken) {
    const Request* last = justSucceeded(before, after, RequestType::generate);
    if (last && last->result > before.clients.highestResult.symbol) return;
    const auto& requests = after.clients.requests;
    for (std::size_t at = 0; last && at < requests.size(); ++at) {
        const Request& other = requests[at];
        if (&other == last || other.outcome != Outcome::ok ||
            other.result != last->result) {
            continue;
        }
        broken(
            "{server} generated the duplicate id {id}. {other} had already "
            "returned it at {time}.",
            last->node, brief(after, last->result), other.node,
            brief(after, toShortText(other.completed)));
    }
}

// A value that a client has read must survive, even if it was never
// acknowledged.
void checkReadValuesSurvive(const World& world, const Request& last,
                            const std::set<std::string>& values,
                            const Breach& broken) {
    const auto& requests = world.clients.requests;
    std::set<std::string> missing;
    for (std::size_t at = 0; at < requests.size(); ++at) {
        const std::string value(world.text(requests[at].value));
        if (!value.empty() && !values.contains(value)) missing.insert(value);
    }
    for (std::size_t at = 0; at < requests.size() && !missing.empty(); ++at) {
        const Request& read = requests[at];
        if (read.type != RequestType::read || read.isFinal ||
            !precedes(read, last))
            continue;
        for (const std::string& value : valuesIn(world, read)) {
            if (!missing.contains(value)) continue;
            return broken(
                "The value {value} is missing from {server}'s final read, "
                "although a read on {other} returned it at {time}.",
                brief(world, value), last.node, read.node,
                brief(world, toShortText(read.completed)));
        }
    }
}

void checkNoLostValues(const World& before, const World& after,
                       const Breach& broken) {
    const Request* read = justSucceeded(before, after, RequestType::read);
    if (!read || !read->isFinal) return;
    const std::set<std::string> values = valuesIn(after, *read);
    const auto& requests = after.clients.requests;
    for (std::size_t at = 0; at < requests.size(); ++at) {
        const Request& update = requests[at];
        if (update.type == RequestType::read || !precedes(update, *read) ||
            values.contains(std::string(after.text(update.value)))) {
            continue;
        }
        return broken(
            "The value {value} is missing from {server}'s final read. {origin} "
            "acknowledged it at {time}, so it should have reached every node "
            "once the network recovered.",
            brief(after, update.value), read->node, update.node,
            brief(after, toShortText(update.completed)));
    }
    if (after.isStrict()) checkReadValuesSurvive(after, *read, values, broken);
}

void checkNoUnknownValues(const World& before, const World& after,
                          const Breach& broken) {
    const Request* read = justSucceeded(before, after, RequestType::read);
    if (!read) return;
    std::set<std::string> values = valuesIn(after, *read);
    const auto& requests = after.clients.requests;
    for (std::size_t at = 0; at < requests.size(); ++at) {
        if (requests[at].type != RequestType::read)
            values.erase(std::string(after.text(requests[at].value)));
    }
    if (values.empty()) return;
    broken("{server}'s read contains {value}, which no client sent.",
           read->node, brief(after, *values.begin()));
}

// Whether some of the deltas add up to `target`. With too many possible sums,
// this only checks that the target is within their range.
bool isSubsetSum(const std::vector<std::int64_t>& deltas, std::int64_t target) {
    constexpr std::size_t maxSums = 20'000;
    std::set<std::int64_t> sums{0};
    std::int64_t lowest = 0;
    std::int64_t highest = 0;
    for (const std::int64_t delta : deltas) {
        (delta < 0 ? lowest : highest) += delta;
        if (sums.size() > maxSums) continue;
        for (const std::int64_t sum : std::vector(sums.begin(), sums.end()))
            sums.insert(sum + delta);
    }
    if (sums.size() <= maxSums) return sums.contains(target);
    return lowest <= target && target <= highest;
}

void checkCounter(const World& before, const World& after,
                  const Breach& broken) {
    const Request* read = justSucceeded(before, after, RequestType::read);
    if (!read || !read->isFinal) return;
    const auto numberIn = [&](Symbol json) {
        constexpr std::int64_t limit = std::int64_t{1} << 62;
        return std::clamp(parseJson(after.text(json)).get<std::int64_t>(),
                          -limit, limit);
    };
    std::int64_t total = 0;
    std::vector<std::int64_t> uncertain;
    const auto& requests = after.clients.requests;
    for (std::size_t at = 0; at < requests.size(); ++at) {
        const Request& add = requests[at];
        if (add.type != RequestType::add || !mayHaveHappened(add)) continue;
        if (precedes(add, *read)) {
            total += numberIn(add.value);
        } else {
            uncertain.push_back(numberIn(add.value));
        }
    }
    if (isSubsetSum(uncertain, numberIn(read->result) - total)) return;
    const Symbol sum = after.symbol(std::to_string(total));
    if (uncertain.empty()) {
        return broken(
            "{server}'s final read returns {value}, but the acknowledged adds "
            "total {total}.",
            read->node, read->result, sum);
    }
    broken(
        "{server}'s final read returns {value}, but the acknowledged adds "
        "total {total}. The {adds} with an unknown outcome cannot explain the "
        "difference.",
        read->node, read->result, sum,
        after.symbol(text::count(uncertain.size(), "add")));
}

constexpr const char* otherWorkload = "this run uses another workload";
constexpr const char* faultInRecovery = "a fault interrupted the recovery";

template <Workload workload>
const char* onlyFor(const World&, const World& world) {
    return world.settings.workload == workload ? nullptr : otherWorkload;
}

template <bool (*applies)(Workload), bool needsRecovery>
const char* onlyIf(const World&, const World& world) {
    if (!applies(world.settings.workload)) return otherWorkload;
    return needsRecovery && world.isDisturbed ? faultInRecovery : nullptr;
}

}  // namespace

Symbol brief(const World& world, std::string_view text) {
    return world.symbol(shortened(text, 60));
}
Symbol brief(const World& world, Symbol json) {
    return brief(world, world.text(json));
}

bool precedes(const Request& update, const Request& read) {
    return update.outcome == Outcome::ok &&
           update.completedOrder < read.deadline.order;
}

std::set<std::string> valuesIn(const World& world, const Request& read) {
    std::set<std::string> values;
    for (const Json& value : parseJson(world.text(read.result)))
        values.insert(toJson(value));
    return values;
}

const Request* justCompleted(const World& before, const World& after) {
    const Clients& clients = after.clients;
    if (clients.completed == before.clients.completed) return nullptr;
    return &clients.requests[clients.lastCompleted];
}

bool mayHaveHappened(const Request& request) {
    return request.outcome != Outcome::failed;
}

std::vector<DeclaredClaim<World>> invariants() {
    constexpr const char* source = "Maelstrom's workloads";
    const auto needsClients = +[](const World&, const World& world) {
        return world.hasClients() ? nullptr : "this workload has no requests";
    };
    return {
        {"valid-responses", "Response format",
         "Every response has the type and fields that the workload requires.",
         source, checkResponse, needsClients},
        {"responsive", "Responsiveness",
         "Requests succeed when there are no faults.", source, checkResponsive,
         needsClients},
        {"echo-matches", "Echo correctness",
         "A node returns the value that the client sent.", source, checkEcho,
         onlyFor<Workload::echo>},
        {"unique-ids", "Id uniqueness", "No id is generated twice.", source,
         checkUniqueIds, onlyFor<Workload::uniqueIds>},
        {"no-lost-values", "Eventual delivery",
         "Every acknowledged value appears in every node's final read.", source,
         checkNoLostValues, onlyIf<isSet, true>},
        {"no-unknown-values", "Read validity",
         "A read contains only values that a client sent.", source,
         checkNoUnknownValues, onlyIf<isSet, false>},
        {"counter-total", "Counter correctness",
         "Every final read is the sum of the acknowledged adds, plus any of "
         "the adds whose outcome is unknown.",
         source, checkCounter, onlyIf<isCounter, true>},
        {"linearizable", "Linearizability",
         "Each key's operations appear to take effect one at a time, in an "
         "order consistent with real time.",
         "Herlihy and Wing, 1990", checkLinearizable, onlyFor<Workload::linKv>},
        {"availability", "Availability",
         "The required percentage of requests succeeds, even during faults.",
         source, checkAvailability,
         [](const World&, const World& world) -> const char* {
             return world.settings.availability
                        ? nullptr
                        : "this run has no availability target";
         }},
    };
}

bool isWrongResponse(const World& world, std::size_t index) {
    Request request = world.clients.requests[index];
    if (request.outcome == Outcome::pending ||
        (!request.isFinal && index != world.clients.lastCompleted)) {
        return false;
    }
    // The invariants examine a step, so this builds one that ends the request.
    World after = world;
    after.clients.lastCompleted = static_cast<std::uint32_t>(index);
    World before = after;
    request.outcome = Outcome::pending;
    before.clients.requests.set(index, request);
    --before.clients.completed;
    Verdicts verdicts;
    for (const DeclaredClaim<World>& invariant : invariants())
        invariant.judge(before, after, Breach(0, verdicts));
    return verdicts.brokenBits() != 0;
}

}  // namespace lockstep::maelstrom
