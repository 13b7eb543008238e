// SPDX-License-Identifier: GPL-3.0-or-later
#include "cap/verdict.h"

#include <algorithm>
#include <numeric>

#include "base/message.h"
#include "cap/contradiction.h"

namespace lockstep::cap {
namespace {

using OperationIndices = std::vector<std::size_t>;

// The history is checked again at every move of a drag.
constexpr std::int64_t verdictSteps = 3'000'000;
constexpr int maxOrderSteps = 20'000;

struct ModelWording {
    const char* satisfied;
    const char* violated;
};

constexpr ModelWording modelWordings[modelCount] = {
    {"One order explains every result and agrees with real time.",
     "No order that agrees with real time explains these results."},
    {"One order explains every result and keeps each client's own order.",
     "No single order that keeps each client's own order explains these "
     "results."},
    {"Every client sees causes before their effects. Clients may see "
     "concurrent writes in different orders.",
     "No order that puts causes before their effects explains what a client "
     "sees."},
    {"A client that sees a write also sees the writes that its writer had "
     "read.",
     "A client sees a write, but not what its writer had read before."},
    {"A client that sees a write also sees its writer's earlier writes.",
     "A client sees a write, but not an earlier one by the same writer."},
    {"No client reads an older value after a newer one.",
     "A client reads an older value after a newer one."},
    {"Every client's reads reflect its own earlier writes.",
     "A client's read misses its own earlier write."},
};

// Removes operations while the violation remains. A write stays as long as its
// readers do, since removing it would create another violation.
OperationIndices shrinkViolation(GivenState state, Model model) {
    OperationIndices kept(state.operations.size());
    std::iota(kept.begin(), kept.end(), 0);
    for (bool shrinks = true; shrinks;) {
        shrinks = false;
        for (std::size_t i = kept.size(); i-- > 0;) {
            const auto& all = state.operations;
            const bool isRead = std::any_of(
                all.begin(), all.end(),
                [&](const auto& one) { return couldHaveRead(one, all[i]); });
            if (isRead) continue;
            const auto offset = static_cast<std::ptrdiff_t>(i);
            GivenState rest = state;
            rest.operations.erase(rest.operations.begin() + offset);
            if (modelsKept(rest)[static_cast<std::size_t>(model)] != false)
                continue;
            state = std::move(rest);
            kept.erase(kept.begin() + offset);
            shrinks = true;
        }
    }
    return kept;
}

// Extends `order` to a sequentially consistent one. `state.initial` has the
// values after it.
bool extendSequence(GivenState& state, OperationIndices& order, int& steps) {
    const auto& all = state.operations;
    const auto isPlaced = [&](std::size_t i) {
        return std::find(order.begin(), order.end(), i) != order.end();
    };
    // An operation without a response may take effect later, or never.
    const auto isOwed = [&](std::size_t i) {
        const bool counts =
            all[i].outcome == Outcome::ok ||
            (all[i].outcome == Outcome::failed && all[i].what == What::cas);
        return counts && !isPlaced(i);
    };
    OperationIndices owed;
    for (std::size_t i = 0; i < all.size(); ++i)
        if (isOwed(i)) owed.push_back(i);
    if (owed.empty()) return true;
    for (std::size_t i = 0; i < all.size() && --steps > 0; ++i) {
        const GivenOperation& one = all[i];
        const bool waits =
            std::any_of(owed.begin(), owed.end(), [&](std::size_t j) {
                return all[j].client == one.client && all[j].from < one.from;
            });
        if (waits || isPlaced(i) || !(isOwed(i) || one.writes())) continue;
        const std::string before = state.initialOf(one.key);
        if (one.what == What::read && before != one.value) continue;
        if (one.what == What::cas && (before == one.expected) != one.writes())
            continue;
        if (one.writes()) state.initial[one.key] = one.value;
        order.push_back(i);
        if (extendSequence(state, order, steps)) return true;
        order.pop_back();
        state.initial[one.key] = before;
    }
    return false;
}

OperationIndices validOrder(GivenState state, Model model) {
    Symbols symbols;
    History history;
    history.judging.start(verdictSteps);
    const auto places = recordGivens(state, history, symbols);
    OperationIndices order;
    for (const std::uint32_t place : history.linearization()) {
        const auto found = std::find(places.begin(), places.end(), place);
        if (found != places.end())
            order.push_back(static_cast<std::size_t>(found - places.begin()));
    }
    int steps = maxOrderSteps;
    if (model == Model::sequential && !history.isLinearizable())
        extendSequence(state, order, steps);
    return order;
}

// The reason if a single read is to blame, and otherwise nothing.
std::string blameRead(const GivenState& state, const GivenOperation& read,
                      const OperationIndices& part, Model model,
                      const Setup& setup) {
    const auto value = read.observed();
    if (!value) return {};
    bool exists = state.initialOf(read.key) == *value;
    bool isInTime = exists;
    std::uint32_t writtenBy = 0;
    for (const GivenOperation& write : state.operations) {
        if (!couldHaveRead(read, write)) continue;
        exists = true;
        if (write.from >= read.to) continue;
        isInTime = true;
        writtenBy = std::max(
            writtenBy, write.outcome == Outcome::ok ? write.to : maxGivenTime);
    }
    const std::string what = clauseOf(read, setup);
    const std::string key = setup.label(read.key);
    if (!exists) {
        return text::message(
            "{read}, but no operation writes {value}, and it is not the "
            "initial value of {key}. You can set the initial value under "
            "Replicas.",
            {{"read", what}, {"value", setup.label(*value)}, {"key", key}});
    }
    if (model != Model::linearizable) return {};
    if (!isInTime) return what + " before any write of that value has started.";
    for (const std::size_t index : part) {
        const GivenOperation& newer = state.operations[index];
        const bool isBetween = newer.from >= writtenBy && newer.to <= read.from;
        if (!isBetween || newer.key != read.key || newer.value == *value ||
            newer.outcome != Outcome::ok)
            continue;
        return text::message(
            "{client} {newer} and finishes. Only after that, {read}. An "
            "operation that starts later cannot see an older state of {key}.",
            {{"client", setup.label(newer.clientName())},
             {"newer", predicateOf(newer, setup)},
             {"read", what},
             {"key", key}});
    }
    return {};
}

// "C1 writes x = 1, then reads y = 0. C2 …"
std::string storyOf(const GivenState& state, const OperationIndices& part,
                    const Setup& setup) {
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::size_t> sorted;
    for (const std::size_t i : part)
        sorted[{state.operations[i].client, state.operations[i].from}] = i;
    std::string story;
    std::string client;
    for (const auto& entry : sorted) {
        const GivenOperation& one = state.operations[entry.second];
        if (!story.empty())
            story += one.clientName() == client ? ", then" : ". ";
        if (one.clientName() != client) story += setup.label(one.clientName());
        client = one.clientName();
        story += ' ' + predicateOf(one, setup);
    }
    return story + '.';
}

// If so, one guarantee's own wording may not describe the violation.
bool violatesEveryModel(const GivenState& state) {
    const Kept kept = modelsKept(state);
    return std::all_of(kept.begin(), kept.end(), [](std::optional<bool> holds) {
        return holds == false;
    });
}

}  // namespace

Kept modelsKept(const GivenState& state) {
    Symbols symbols;
    History history;
    history.judging.start(verdictSteps);
    recordGivens(state, history, symbols);
    return modelsKept(history, symbols, ModelBudget::overview);
}

ModelVerdict explainVerdict(const GivenState& state, Model model,
                            std::optional<bool> holds, const Setup& setup) {
    const ModelWording& wording =
        modelWordings[static_cast<std::size_t>(model)];
    if (!holds) {
        return {
            "The search reached its limit. A history with unique values is "
            "easier to check."};
    }
    if (*holds) {
        ModelVerdict verdict{wording.satisfied};
        if (model <= Model::sequential)
            verdict.order = validOrder(state, model);
        return verdict;
    }
    const OperationIndices part = shrinkViolation(state, model);
    for (const std::size_t index : part) {
        const std::string reason =
            blameRead(state, state.operations[index], part, model, setup);
        if (!reason.empty()) return {reason, part};
    }
    GivenState violation{state.initial, {}, {}};
    for (const std::size_t index : part)
        violation.operations.push_back(state.operations[index]);
    const std::string reason = explainContradiction(violation, model, setup);
    if (!reason.empty()) return {reason, part};
    const bool isGeneral =
        model > Model::causal && violatesEveryModel(violation);
    const std::string rule =
        isGeneral ? "No order of the writes explains these results."
                  : wording.violated;
    return {rule + ' ' + storyOf(state, part, setup), part};
}

}  // namespace lockstep::cap
