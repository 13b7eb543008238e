// SPDX-License-Identifier: GPL-3.0-or-later
#include "maelstrom/checks.h"

#include <algorithm>
#include <set>
#include <string>

#include "base/text.h"
#include "kernel/short_text.h"
#include "maelstrom/clients.h"
#include "maelstrom/json.h"
#include "maelstrom/output_text.h"
#include "maelstrom/services.h"

namespace lockstep::maelstrom {
namespace {

Symbol brief(const World& world, std::string_view text) {
    return world.symbol(shortened(text, 60));
}
Symbol brief(const World& world, Symbol json) {
    return brief(world, world.text(json));
}

const Request* justSucceeded(const World& before, const World& after,
                             RequestType type) {
    const Request* request = justCompleted(before, after);
    const bool matches =
        request && request->type == type && request->outcome == Outcome::ok;
    return matches ? request : nullptr;
}

// An update that a read is obliged to see once the nodes have converged.
bool precedes(const Request& update, const Request& read) {
    return update.outcome == Outcome::ok &&
           update.completedOrder < read.deadline.order;
}

void checkResponse(const World& before, const World& after,
                   const Breach& broken) {
    const Request* request = justCompleted(before, after);
    if (!request || request->outcome != Outcome::malformed) return;
    broken("{server}'s response to {request} is malformed: {problem}.",
           request->node, brief(after, describeRequest(after, *request)),
           request->result);
}

// Maelstrom also fails a run in which one type of request never succeeds.
void checkEachTypeSucceeds(const World& world, const Breach& broken) {
    constexpr std::uint32_t enoughAttempts = 5;
    const auto& requests = world.clients.requests;
    for (int index = 0; index <= static_cast<int>(RequestType::cas); ++index) {
        const auto type = static_cast<RequestType>(index);
        std::uint32_t attempts = 0;
        bool succeeded = false;
        for (std::size_t at = 0; at < requests.size(); ++at) {
            if (requests[at].type != type) continue;
            // A cluster may need a few seconds to elect its first leader.
            if (requests[at].deadline.started >= world.settings.timeout ||
                world.settings.workload != Workload::linKv) {
                ++attempts;
            }
            succeeded = succeeded || wasServed(world, requests[at]);
        }
        if (succeeded || attempts < enoughAttempts) continue;
        broken("No {type} request succeeded, although there were no faults.",
               nameOf(type));
    }
}

void checkResponsive(const World& before, const World& after,
                     const Breach& broken) {
    const Request* request = justCompleted(before, after);
    if (!request) return;
    const Workload workload = after.settings.workload;
    if (workload == Workload::echo && request->isUnanswered &&
        !after.sawFault) {
        broken(
            "{server} never answered {request}. A response needs in_reply_to "
            "set to the request's msg_id.",
            request->node, brief(after, describeRequest(after, *request)));
    }
    const Clients& clients = after.clients;
    if (clients.phase != Phase::done || before.clients.phase == Phase::done ||
        after.isDisturbed) {
        return;
    }
    if (clients.succeeded == 0 && request->outcome == Outcome::failed &&
        after.text(request->result) == std::to_string(notSupportedError)) {
        broken(
            "{server} says that it does not support {type} requests. Check "
            "that the workload matches your program.",
            request->node, nameOf(request->type));
    }
    if (!after.sawFault) checkEachTypeSucceeds(after, broken);
    // A linearizable store may be unavailable, but not for the whole run.
    if (workload == Workload::linKv &&
        (clients.succeeded > 0 || !clients.answeredFinal.empty())) {
        return;
    }
    for (const ServerId id : after.cluster.servers()) {
        if (clients.answeredFinal.contains(id)) continue;
        broken(
            "{server} did not complete a final {type} in three attempts, "
            "although every fault had been repaired.",
            id, nameOf(request->type));
    }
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

std::set<std::string> valuesIn(const World& world, const Request& read) {
    std::set<std::string> values;
    for (const Json& value : parseJson(world.text(read.result)))
        values.insert(toJson(value));
    return values;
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
    return {
        {"valid-responses", "Response format",
         "Every response has the type and fields that the workload requires.",
         source, checkResponse},
        {"responsive", "Responsiveness",
         "Requests succeed when there are no faults.", source, checkResponsive},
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
    };
}

}  // namespace lockstep::maelstrom
