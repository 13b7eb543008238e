// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "eventual/merge.h"
#include "eventual/text.h"
#include "eventual/topic.h"

namespace lockstep::eventual {
namespace {

using Broken = const Breach&;

// Calls `visit` with each server whose copy the step changed.
template <class Visit>
void eachChanged(const World& before, const World& after, Visit visit) {
    const auto& was = before.servers;
    const auto& is = after.servers;
    std::size_t at = ChunkedList<Server>::firstDifference(was, is);
    while (at < is.size()) {
        const ServerId id{static_cast<std::uint16_t>(at)};
        if (was[at].state != is[at].state) visit(id);
        at = ChunkedList<Server>::firstDifference(was, is, at + 1);
    }
}

bool differs(const World& world, const State& a, const State& b) {
    return &a != &b && a.seen == b.seen && a != b &&
           valueOf(world, a) != valueOf(world, b);
}

void sameUpdatesSameValue(const World& before, const World& after,
                          Broken broken) {
    eachChanged(before, after, [&](ServerId id) {
        const State& state = after.stateOf(id);
        if (differs(after, before.stateOf(id), state)) {
            broken(
                "{server}'s value changed even though it received no new "
                "updates.",
                id);
        }
        bool isTold = false;
        eachServer(after, [&](ServerId other) {
            if (isTold || !differs(after, state, after.stateOf(other))) return;
            isTold = true;
            broken(
                "{server} and {other} have seen the same updates but have "
                "different values.",
                id, other);
        });
    });
}

const char* whyNotSame(const World&, const World& after) {
    return after.counterHadMinus ? "a grow-only counter was decremented"
                                 : nullptr;
}

// Tried with the copies that there are: all of a small cluster, some of a
// large one.
constexpr std::uint16_t mostMerged = 4;

// Items are merged one by one, so a step needs to try only those it changed.
Shared<State> limitedTo(const std::vector<Item>& changes, Shared<State> whole) {
    if (whole->items.size() == 0) return whole;
    State part{whole->seen, whole->counts, whole->write, {}};
    for (const Item& change : changes) {
        if (const Item* item = whole->items.find(change)) part.items.put(*item);
    }
    return {std::make_shared<const State>(std::move(part))};
}

void mergesInAnyOrder(const World& before, const World& after, Broken broken) {
    const auto merge = [&](const State& a, const State& b) {
        return merged(a, b, after.flaws);
    };
    const auto count = static_cast<std::uint16_t>(
        std::min<std::size_t>(after.cluster.size(), mostMerged));
    eachChanged(before, after, [&](ServerId id) {
        const std::vector<Item> changes =
            after.stateOf(id).items.changesSince(before.stateOf(id).items);
        std::vector<Shared<State>> copies;
        copies.reserve(count + 1U);
        for (ServerId one{0}; one.index < count; ++one.index)
            copies.push_back(limitedTo(changes, after.at(one).state));
        copies.push_back(limitedTo(changes, after.at(id).state));
        const State& a = *copies.back();
        if (merge(a, a) != a) {
            broken(
                "The merge is not idempotent: merging {server}'s state with "
                "itself changes it.",
                id);
            return;
        }
        for (ServerId one{0}; one.index < count; ++one.index) {
            const State& b = *copies[one.index];
            const State both = merge(a, b);
            if (both != merge(b, a)) {
                broken(
                    "The merge is not commutative: merging the states of {a} "
                    "and {b} gives a different result in the opposite order.",
                    id, one);
                return;
            }
            for (ServerId other{0}; other.index < count; ++other.index) {
                const State& c = *copies[other.index];
                if (merge(both, c) == merge(a, merge(b, c))) continue;
                broken(
                    "The merge is not associative: the result of merging the "
                    "states of {a}, {b}, and {c} depends on how they are "
                    "grouped.",
                    id, one, other);
                return;
            }
        }
    });
}

void laterWriteWins(const World& before, const World& after, Broken broken) {
    eachChanged(before, after, [&](ServerId id) {
        const State& state = after.stateOf(id);
        // Newest first: a write can only be replaced after it was made.
        for (std::size_t i = after.replacements.size(); i-- > 0;) {
            const Replacement& one = after.replacements[i];
            if (one.write == state.write.id) return;
            const bool isBack = one.replaced == state.write.id;
            if (!isBack || !state.seen.contains(one.write)) continue;
            broken(
                "{server} still has {value}, even though it has seen a later "
                "write that should have replaced it.",
                id, state.write.value);
            return;
        }
    });
}

const char* whyNoWrites(const World&, const World& after) {
    return after.settings.type == Type::reg ? nullptr
                                            : "the data type is not a register";
}

const Item* itemOf(const std::vector<const Item*>& byId, UpdateId id) {
    const std::size_t index = indexOf(byId, id);
    return index < byId.size() ? byId[index] : nullptr;
}

// Whether an item hangs at another, or at one that does.
bool hangsAt(const std::vector<const Item*>& byId, const Item& item,
             UpdateId other) {
    const Item* at = &item;
    while (at && at->id != other)
        at = itemOf(byId, at->beside);
    return at != nullptr;
}

// Between two words that were put in together stands only what somebody put
// there who saw them.
void wordsStayTogether(const World& before, const World& after, Broken broken) {
    eachChanged(before, after, [&](ServerId id) {
        const State& state = after.stateOf(id);
        const std::vector<const Item*> byId = state.items.byId();
        const std::vector<const Item*> order = inOrder(state);
        for (std::size_t i = 0; i < order.size(); ++i) {
            const Item& word = *order[i];
            const UpdateId next{word.id.server, word.id.number + 1};
            const Item* follows = itemOf(byId, next);
            if (!follows || follows->place != word.place + 1) continue;
            for (std::size_t at = i + 1;
                 at < order.size() && order[at] != follows; ++at) {
                if (hangsAt(byId, *order[at], word.id)) continue;
                broken(
                    "In {server}'s list, '{stranger}' appears between '{word}' "
                    "and '{next}', which were inserted together.",
                    id, order[at]->word, word.word, follows->word);
                return;
            }
        }
    });
}

const char* whyNoList(const World&, const World& after) {
    return after.settings.type == Type::list ? nullptr
                                             : "the data type is not a list";
}

}  // namespace

std::vector<DeclaredClaim<World>> claims() {
    return {
        {"same-value", "Strong convergence",
         "Replicas that have seen the same updates must have the same value.",
         "Shapiro et al. 2011, strong eventual consistency",
         sameUpdatesSameValue, whyNotSame},
        {"merging", "Merge laws",
         "The merge function must be commutative, associative, and idempotent, "
         "so that states can be merged in any order and any number of times.",
         "Shapiro et al. 2011, semilattice", mergesInAnyOrder, whyNotSame},
        {"later-write", "Causal write order",
         "A write must not lose to an earlier write that its replica had "
         "already seen.",
         "Lamport 1978", laterWriteWins, whyNoWrites},
        {"words-together", "No interleaving",
         "Words that were inserted together must not be separated by a "
         "concurrent insertion.",
         "Kleppmann et al. 2019, interleaving anomalies", wordsStayTogether,
         whyNoList},
    };
}

}  // namespace lockstep::eventual
