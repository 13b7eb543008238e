// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/merge.h"

#include <algorithm>

#include "eventual/world.h"

namespace lockstep::eventual {
namespace {

// The counts of both lists, by server. `ofBoth` combines two counts of the same
// server, and `ofOne` takes over a count that only one list has. Runs from the
// first list are copied at once, because the second is often a single update.
template <class OfBoth, class OfOne>
std::vector<Count> joined(const std::vector<Count>& a,
                          const std::vector<Count>& b, OfBoth ofBoth,
                          OfOne ofOne) {
    const auto isBefore = [](const Count& one, const Count& other) {
        return one.server < other.server;
    };
    if (a.empty() && b.empty()) return {};
    std::vector<Count> all;
    all.reserve(std::max(a.size(), b.size()) + 1);
    auto next = a.begin();
    const auto takeUpTo = [&](auto end) {
        const auto taken = all.insert(all.end(), next, end);
        std::transform(taken, all.end(), taken, ofOne);
        next = end;
    };
    for (const Count& count : b) {
        if (next != a.end() && isBefore(*next, count)) {
            takeUpTo(std::lower_bound(next, a.end(), count, isBefore));
        }
        const bool isInBoth = next != a.end() && !isBefore(count, *next);
        all.push_back(isInBoth ? ofBoth(*next++, count) : ofOne(count));
    }
    takeUpTo(a.end());
    return all;
}

// [merge-counters]
// Each replica has its own count, which never decreases, so the larger of two
// values is the more recent. A missing count is treated as 0.
std::vector<Count> mergedCounts(const State& mine, const State& theirs,
                                const FlawSet& flaws) {
    const auto larger = [&](const Count& a, const Count& b) -> Count {
        if (flaws.has(Flaw::sumsCounters)) {
            return {a.server, a.plus + b.plus, a.minus + b.minus};
        }
        return {a.server, std::max(a.plus, b.plus), std::max(a.minus, b.minus)};
    };
    const auto orNothing = [](const Count& a) -> Count {
        return {a.server, std::max<std::int64_t>(a.plus, 0), a.minus};
    };
    return joined(mine.counts, theirs.counts, larger, orNothing);
}
// [merge-counters]

// [merge-items]
// Take the union of the tagged items. If either replica has a tombstone for a
// tag, keep the tombstone. A concurrent addition has a different tag, so it
// survives the removal.
Items mergedItems(const State& mine, const State& theirs) {
    const auto removedByEither = [](const Item& a, const Item& b) {
        return a.removed ? a : b;
    };
    return Items::united(mine.items, theirs.items, removedByEither);
}
// [merge-items]

// [merge-registers]
// Every replica picks the same winner: the write with the higher timestamp.
const Write& mergedWrite(const State& mine, const State& theirs,
                         const FlawSet& flaws) {
    if (flaws.has(Flaw::lastArrival)) {
        return theirs.write.id.number > 0 ? theirs.write : mine.write;
    }
    return laterOf(mine.write, theirs.write);
}
// [merge-registers]

}  // namespace

// [later-write]
// The higher timestamp wins, and ties are broken by replica ID. Any tie-breaker
// works, as long as every replica uses the same one.
const Write& laterOf(const Write& a, const Write& b) {
    if (a.stamp != b.stamp) return a.stamp < b.stamp ? b : a;
    return a.id < b.id ? b : a;
}
// [later-write]

State merged(const State& mine, const State& theirs, const FlawSet& flaws) {
    return {united(mine.seen, theirs.seen), mergedCounts(mine, theirs, flaws),
            mergedWrite(mine, theirs, flaws), mergedItems(mine, theirs)};
}

}  // namespace lockstep::eventual
