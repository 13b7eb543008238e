// SPDX-License-Identifier: GPL-3.0-or-later
#include "eventual/merge.h"

#include <algorithm>

#include "eventual/world.h"

namespace lockstep::eventual {
namespace {

// The parts of two lists, in their order: `ofBoth` makes one of two with the
// same key, `ofOne` takes over what only one list has. Runs that only the first
// list has are copied at once, for the second is often a single update.
template <class Part, class Key, class OfBoth, class OfOne>
std::vector<Part> joined(const std::vector<Part>& a, const std::vector<Part>& b,
                         Key Part::*key, OfBoth ofBoth, OfOne ofOne) {
    const auto isBefore = [key](const Part& one, const Part& other) {
        return one.*key < other.*key;
    };
    if (a.empty() && b.empty()) return {};
    std::vector<Part> all;
    all.reserve(std::max(a.size(), b.size()) + 1);
    auto next = a.begin();
    const auto takeUpTo = [&](auto end) {
        const auto taken = all.insert(all.end(), next, end);
        std::transform(taken, all.end(), taken, ofOne);
        next = end;
    };
    for (const Part& part : b) {
        if (next != a.end() && isBefore(*next, part)) {
            takeUpTo(std::lower_bound(next, a.end(), part, isBefore));
        }
        const bool isInBoth = next != a.end() && !isBefore(part, *next);
        all.push_back(isInBoth ? ofBoth(*next++, part) : ofOne(part));
    }
    takeUpTo(a.end());
    return all;
}

// [merge-counters]
// Each server counts by itself, and its count only grows: the larger of two is
// the newer. A server that a copy does not name has counted nothing.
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
    return joined(mine.counts, theirs.counts, &Count::server, larger,
                  orNothing);
}
// [merge-counters]

// [merge-items]
// All that either copy has. What one of them has removed is removed: it was
// there, and whoever removed it had seen it. What was added beside a removal
// is another item, and stays.
std::vector<Item> mergedItems(const State& mine, const State& theirs) {
    const auto removedByEither = [](const Item& a, const Item& b) {
        return a.removed ? a : b;
    };
    const auto asItIs = [](const Item& a) { return a; };
    return joined(mine.items, theirs.items, &Item::id, removedByEither, asItIs);
}
// [merge-items]

// [merge-registers]
// One write wins, the same one everywhere: that with the larger stamp.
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
// Two writes with one stamp did not know of each other. Then the server
// decides: any rule will do that is the same everywhere.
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
