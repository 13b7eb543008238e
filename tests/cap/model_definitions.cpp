// SPDX-License-Identifier: GPL-3.0-or-later
#include "model_definitions.h"

#include <algorithm>
#include <bit>

namespace lockstep::cap::reference {
namespace {

using OpSet = unsigned;  // bit i stands for operation i
using OpOrder = std::vector<std::size_t>;

bool contains(OpSet set, std::size_t op) { return (set >> op & 1U) != 0; }

// One guess at which of the operations that timed out took effect.
class Execution {
public:
    Execution(const Recording& recording, std::vector<Op> ops)
        : initial_(recording.initial), ops_(std::move(ops)), sources_(ops_.size(), 0) {}

    bool satisfies(Model model) {
        if (model != Model::linearizable && model != Model::sequential) {
            std::vector<std::vector<OpSet>> choices;
            for (std::size_t op = 0; op < ops_.size(); ++op) {
                choices.push_back(possibleSources(op));
                if (choices.back().empty()) return false;
            }
            return someReadsFromFits(model, choices, 0);
        }
        const auto precedes = [&](std::size_t a, std::size_t b) {
            const bool endsFirst =
                ops_[a].result != Result::timeout && ops_[a].completed < ops_[b].invoked;
            return model == Model::linearizable ? endsFirst : sessionOrder(a, b);
        };
        return someOrder(all(), precedes, [&](const OpOrder& order) {
            return std::all_of(order.begin(), order.end(), [&](std::size_t op) {
                return !reads(op) || accepts(op, replay(order, op, before(order, op)).value);
            });
        });
    }

private:
    struct Replayed {
        std::string value;
        OpSet sources = 0;  // the writes that make up the value
    };

    OpSet all() const { return (1U << ops_.size()) - 1; }
    bool reads(std::size_t op) const {
        return ops_[op].kind == Kind::read || ops_[op].kind == Kind::cas;
    }
    bool writes(std::size_t op) const {
        return ops_[op].kind != Kind::read && ops_[op].result != Result::mismatch;
    }
    bool accepts(std::size_t read, const std::string& value) const {
        return (value == ops_[read].observed) != (ops_[read].result == Result::mismatch);
    }
    bool sessionOrder(std::size_t a, std::size_t b) const {
        return a < b && ops_[a].client == ops_[b].client && ops_[a].result != Result::timeout;
    }

    template <class Test>
    OpSet where(Test test) const {
        OpSet set = 0;
        for (std::size_t op = 0; op < ops_.size(); ++op)
            if (test(op)) set |= 1U << op;
        return set;
    }

    OpOrder members(OpSet set) const {
        OpOrder order;
        for (std::size_t op = 0; op < ops_.size(); ++op)
            if (contains(set, op)) order.push_back(op);
        return order;
    }

    static OpSet before(const OpOrder& order, std::size_t op) {
        OpSet set = 0;
        for (auto at = order.begin(); *at != op; ++at)
            set |= 1U << *at;
        return set;
    }

    template <class Precedes, class Test>
    bool someOrder(OpSet set, Precedes precedes, Test test) const {
        OpOrder order = members(set);
        do {
            bool isAllowed = true;
            for (std::size_t i = 0; i < order.size() && isAllowed; ++i)
                for (std::size_t j = i + 1; j < order.size(); ++j)
                    isAllowed = isAllowed && !precedes(order[j], order[i]);
            if (isAllowed && test(order)) return true;
        } while (std::next_permutation(order.begin(), order.end()));
        return false;
    }

    // What a read finds after the visible writes have been applied in this order.
    Replayed replay(const OpOrder& order, std::size_t read, OpSet visible) const {
        Replayed state{initial_, 0};
        for (const std::size_t op : order) {
            if (!contains(visible, op) || !writes(op) || ops_[op].key != ops_[read].key) continue;
            if (ops_[op].kind != Kind::append) state = {};
            state.value += ops_[op].written;
            state.sources |= 1U << op;
        }
        return state;
    }

    // Every set of writes that explains what the operation read.
    std::vector<OpSet> possibleSources(std::size_t read) const {
        if (!reads(read)) return {OpSet{0}};
        std::vector<OpSet> possible;
        const OpSet candidates = where([&](std::size_t op) {
            return op != read && writes(op) && ops_[op].key == ops_[read].key;
        });
        const OpSet overwrites =
            where([&](std::size_t op) { return ops_[op].kind != Kind::append; });
        for (OpSet set = 0; set <= candidates; ++set) {
            // In any order, one of two overwrites erases the other.
            if ((set & ~candidates) != 0 || std::popcount(set & overwrites) > 1) continue;
            const bool explains = someOrder(
                set, [](std::size_t, std::size_t) { return false; },
                [&](const OpOrder& order) {
                    const Replayed state = replay(order, read, set);
                    return state.sources == set && accepts(read, state.value);
                });
            if (explains) possible.push_back(set);
        }
        return possible;
    }

    // Tries every combination of the operations' possible sources.
    bool someReadsFromFits(Model model, const std::vector<std::vector<OpSet>>& choices,
                           std::size_t op) {
        if (op == ops_.size()) return everySessionFits(model);
        for (const OpSet set : choices[op]) {
            sources_[op] = set;
            if (someReadsFromFits(model, choices, op + 1)) return true;
        }
        return false;
    }

    // For each operation, all that reach it through the relation in one or more steps.
    template <class Relation>
    std::vector<OpSet> closure(Relation related) const {
        std::vector<OpSet> past;
        for (std::size_t op = 0; op < ops_.size(); ++op)
            past.push_back(where([&](std::size_t other) { return related(other, op); }));
        for (std::size_t via = 0; via < past.size(); ++via)
            for (OpSet& set : past)
                if (contains(set, via)) set |= past[via];
        return past;
    }

    // The writes that a session has read from, up to and including this operation.
    OpSet seenBy(std::size_t op) const {
        OpSet seen = sources_[op];
        for (std::size_t earlier = 0; earlier < op; ++earlier)
            if (sessionOrder(earlier, op)) seen |= sources_[earlier];
        return seen;
    }

    OpSet requiredBy(Model model, std::size_t read) const {
        if (model == Model::readYourWrites)
            return where([&](std::size_t op) { return sessionOrder(op, read); });
        if (model == Model::monotonicReads) return seenBy(read);
        const std::vector<OpSet> dependencies = closure([&](std::size_t a, std::size_t b) {
            return model == Model::monotonicWrites ? sessionOrder(a, b) : contains(seenBy(b), a);
        });
        OpSet required = 0;
        for (const std::size_t write : members(seenBy(read)))
            required |= dependencies[write];
        return required;
    }

    // Each session must be able to order all writes and its own reads, respecting causality.
    bool everySessionFits(Model model) const {
        const std::vector<OpSet> causes = closure([&](std::size_t a, std::size_t b) {
            return sessionOrder(a, b) || contains(sources_[b], a);
        });
        const auto precedes = [&](std::size_t a, std::size_t b) { return contains(causes[b], a); };
        for (std::size_t last = 0; last < ops_.size(); ++last) {
            if (precedes(last, last)) return false;
            if (!reads(last)) continue;
            const OpSet ownReads = where([&](std::size_t op) {
                return reads(op) && (op == last || sessionOrder(op, last));
            });
            const auto explainsReads = [&](const OpOrder& order) {
                return std::all_of(order.begin(), order.end(), [&](std::size_t read) {
                    if (!contains(ownReads, read)) return true;
                    const OpSet visible = model == Model::causal
                                              ? before(order, read)
                                              : sources_[read] | requiredBy(model, read);
                    const Replayed state = replay(order, read, visible);
                    return state.sources == sources_[read] && accepts(read, state.value);
                });
            };
            const OpSet allWrites = where([&](std::size_t op) { return writes(op); });
            if (!someOrder(ownReads | allWrites, precedes, explainsReads)) return false;
        }
        return true;
    }

    std::string initial_;
    std::vector<Op> ops_;
    std::vector<OpSet> sources_;
};

}  // namespace

bool holds(Model model, const Recording& recording) {
    OpSet optional = 0;
    for (std::size_t i = 0; i < recording.ops.size(); ++i) {
        const Op& op = recording.ops[i];
        if (op.result == Result::timeout && op.kind != Kind::read) optional |= 1U << i;
    }
    for (OpSet effective = 0; effective <= optional; ++effective) {
        if ((effective & ~optional) != 0) continue;
        std::vector<Op> ops;
        for (std::size_t i = 0; i < recording.ops.size(); ++i) {
            const Op& op = recording.ops[i];
            const bool responded = op.result == Result::ok || op.result == Result::mismatch;
            if (responded || contains(effective, i)) ops.push_back(op);
        }
        if (Execution(recording, std::move(ops)).satisfies(model)) return true;
    }
    return false;
}

}  // namespace lockstep::cap::reference
