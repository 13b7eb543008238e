// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the lin-kv workload, one key at a time, and explains a violation.
#include "explorer/linearizability.h"

#include <optional>
#include <set>
#include <string>
#include <utility>

#include "kernel/short_text.h"
#include "maelstrom/checks.h"
#include "maelstrom/clients.h"
#include "maelstrom/output_text.h"
#include "maelstrom/services.h"

namespace lockstep::maelstrom {
namespace {

constexpr std::uint64_t maxCheckSteps = 500'000;

struct RegisterSpec {
    using State = Symbol;  // none while the key does not exist
    struct Call {
        std::optional<Symbol> found;  // the value that it saw
        std::optional<Symbol> written;
    };

    static bool apply(State& value,
                      const explorer::Operation<Call>& operation) {
        const Call& call = operation.call;
        if (call.found && value != *call.found) return false;
        value = call.written.value_or(value);
        return true;
    }
    static std::uint64_t fingerprint(State value) { return fieldOf(value); }
};

// Nothing if the request neither changed nor observed the key.
std::optional<RegisterSpec::Call> effectOf(const World& world,
                                           const Request& request) {
    RegisterSpec::Call call;
    if (request.outcome == Outcome::failed) {
        // Maelstrom does not draw conclusions from a rejected cas either.
        if (request.type != RequestType::read || !wasServed(world, request))
            return {};
        call.found = Symbol::none;
    } else if (request.type == RequestType::read) {
        if (request.outcome != Outcome::ok) return {};
        // Some nodes answer null instead of reporting a missing key.
        const bool isNull = world.text(request.result) == "null";
        call.found = isNull ? Symbol::none : request.result;
    } else {
        if (request.type == RequestType::cas) call.found = request.expected;
        call.written = request.value;
    }
    return call;
}

explorer::Linearization linearize(const World& world, Symbol key) {
    explorer::LinearizabilityCheck<RegisterSpec>::History history;
    const auto& requests = world.clients.requests;
    for (std::size_t at = 0; at < requests.size(); ++at) {
        const Request& request = requests[at];
        if (request.key != key) continue;
        const auto call = effectOf(world, request);
        if (!call) continue;
        history.push_back(
            {*call, static_cast<std::int64_t>(request.deadline.order), {}});
        if (wasServed(world, request))
            history.back().returned = request.completedOrder;
    }
    // An unanswered update whose value nobody saw need not have happened.
    // Leaving it out makes the search exponentially smaller.
    std::set<Symbol> seen;
    for (const auto& operation : history)
        seen.insert(operation.call.found.value_or(Symbol::none));
    std::erase_if(history, [&](const auto& operation) {
        return !operation.returned && !seen.contains(*operation.call.written);
    });
    return explorer::LinearizabilityCheck<RegisterSpec>(std::move(history))
        .run(maxCheckSteps);
}

bool isViolation(const explorer::Linearization& result) {
    return result.isDecided && !result.possible;
}

// What happened to a key before a request that saw `value`.
struct Background {
    const Request* source = nullptr;  // the last update that wrote the value
    const Request* newer = nullptr;   // an acknowledged update that replaced it
};

Background backgroundOf(const World& world, const Request& observer,
                        Symbol value) {
    Background background;
    const auto& requests = world.clients.requests;
    for (std::size_t at = 0; at < requests.size(); ++at) {
        const Request& update = requests[at];
        if (update.key != observer.key || update.type == RequestType::read ||
            &update == &observer || !mayHaveHappened(update)) {
            continue;
        }
        if (update.value == value) {
            background = {&update, nullptr};
            continue;
        }
        const Request* source = background.source;
        const bool isAfterSource =
            source ? source->outcome == Outcome::ok &&
                         source->completedOrder < update.deadline.order
                   : value == Symbol::none;
        if (isAfterSource && update.outcome == Outcome::ok &&
            update.completedOrder < observer.deadline.order) {
            background.newer = &update;
        }
    }
    return background;
}

void explainViolation(const World& world, const Request& last,
                      const Breach& broken) {
    const auto quoted = [&](const std::string& text) {
        return world.symbol(shortened(text, 60));
    };
    const Symbol request = quoted(describeRequest(world, last));
    const Symbol outcome = quoted(describeOutcome(world, last));
    const auto effect = effectOf(world, last);
    const Symbol seen =
        effect ? effect->found.value_or(Symbol::none) : Symbol::none;
    const Background before =
        effect ? backgroundOf(world, last, seen) : Background{};
    if (const Request* newer = before.newer) {
        const Symbol update = quoted(describeRequest(world, *newer));
        const Symbol time = quoted(toShortText(newer->completed));
        if (last.type == RequestType::cas) {
            return broken(
                "Lost update: {request} succeeded on {server}, but the key had "
                "already changed. The earlier {update} on {writer} was "
                "acknowledged at {time}, before this request began.",
                request, last.node, update, newer->node, time);
        }
        return broken(
            "Stale read: {request} on {server} returned {value}. Before this "
            "read began, {writer} had acknowledged a newer update ({update}) "
            "at {time}.",
            request, last.node, outcome, newer->node, update, time);
    }
    if (seen != Symbol::none && !before.source) {
        return broken(
            "Not linearizable: {request} on {server} saw {value}, which no "
            "successful request wrote.",
            request, last.node, quoted(std::string(world.text(seen))));
    }
    broken(
        "Not linearizable: {request} on {server} returned {outcome}. No "
        "ordering of the operations on this key explains that together with "
        "the earlier responses.",
        request, last.node, outcome);
}

}  // namespace

void checkLinearizable(const World& before, const World& after,
                       const Breach& broken) {
    const Request* last = justCompleted(before, after);
    // A timeout adds no information, since a pending request may also have
    // taken effect.
    if (!last ||
        (last->outcome != Outcome::ok && last->outcome != Outcome::failed)) {
        return;
    }
    // An acknowledged write can always be the last operation so far.
    if (last->type == RequestType::write && last->outcome == Outcome::ok)
        return;
    if (isViolation(linearize(after, last->key)) &&
        !isViolation(linearize(before, last->key))) {
        explainViolation(after, *last, broken);
    }
}

bool isLinearizabilityDecided(const World& world) {
    std::set<Symbol> keys;
    const auto& requests = world.clients.requests;
    for (std::size_t at = 0; at < requests.size(); ++at) {
        const Symbol key = requests[at].key;
        if (key == Symbol::none || !keys.insert(key).second) continue;
        if (!linearize(world, key).isDecided) return false;
    }
    return true;
}

}  // namespace lockstep::maelstrom
