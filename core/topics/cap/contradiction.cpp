// SPDX-License-Identifier: GPL-3.0-or-later
#include "cap/contradiction.h"

#include <cstdint>

#include "base/message.h"
#include "base/text.h"

namespace lockstep::cap {
namespace {

// An edge from one operation to another means that it must come first.
class PrecedenceGraph {
public:
    PrecedenceGraph(const GivenState& state, Model model, const Setup& setup)
        : state_(state),
          all_(state.operations),
          setup_(setup),
          edges_(all_.size() * all_.size()),
          reasons_(edges_.size()) {
        for (std::size_t b = 0; b < all_.size(); ++b) {
            const std::size_t source = sourceOf(b);
            for (std::size_t a = 0; a < all_.size(); ++a) {
                const bool isEarlier = all_[a].outcome == Outcome::ok &&
                                       all_[a].to <= all_[b].from;
                const bool keepsOrder = model == Model::linearizable ||
                                        all_[a].client == all_[b].client;
                edges_[edge(a, b)] = a == source || (isEarlier && keepsOrder);
            }
        }
    }

    // With a client, only that client's reads constrain the order of writes.
    std::string explain(std::optional<std::uint32_t> client) {
        for (std::size_t read = 0; read < all_.size(); ++read) {
            const std::size_t source = sourceOf(read);
            if (source == unknown || (client && all_[read].client != *client))
                continue;
            for (std::size_t rival = 0; rival < all_.size(); ++rival) {
                if (rival == read || rival == source || !all_[rival].writes() ||
                    all_[rival].key != all_[read].key)
                    continue;
                std::string reason = constrain(source, read, rival);
                if (!reason.empty()) return reason;
            }
        }
        for (std::size_t i = 0; i < edges_.size(); ++i) {
            if (edges_[i]) reasons_[i].clear();
            if (!reasons_[i].empty()) edges_[i] = true;
        }
        Chain shortest;
        for (std::size_t i = 0; i < all_.size(); ++i) {
            const Chain cycle = path(i, i);
            if (shortest.empty() ||
                (!cycle.empty() && cycle.size() < shortest.size()))
                shortest = cycle;
        }
        return shortest.empty() ? "" : explainCycle(shortest);
    }

private:
    using Chain = std::vector<std::size_t>;
    static constexpr std::size_t unknown = SIZE_MAX;
    static constexpr std::size_t initial = SIZE_MAX - 1;

    std::size_t edge(std::size_t from, std::size_t to) const {
        return from * all_.size() + to;
    }
    std::string clause(std::size_t i) const {
        return clauseOf(all_[i], setup_);
    }
    std::string written(std::size_t i) const {
        return equationText(setup_.label(all_[i].key),
                            setup_.label(all_[i].value));
    }

    // The write that an operation has read, if only one is possible.
    std::size_t sourceOf(std::size_t read) const {
        const auto value = all_[read].observed();
        if (!value) return unknown;
        std::size_t source =
            *value == state_.initialOf(all_[read].key) ? initial : unknown;
        for (std::size_t i = 0; i < all_.size(); ++i) {
            if (!couldHaveRead(all_[read], all_[i])) continue;
            if (source != unknown) return unknown;
            source = i;
        }
        return source;
    }

    // The shortest path of at least one edge, with both ends, or an empty one.
    Chain path(std::size_t from, std::size_t to) const {
        Chain next(all_.size(), unknown);
        Chain pending(1, to);
        for (std::size_t done = 0; done < pending.size(); ++done) {
            for (std::size_t i = 0; i < all_.size(); ++i) {
                if (next[i] != unknown || !edges_[edge(i, pending[done])])
                    continue;
                next[i] = pending[done];
                pending.push_back(i);
            }
        }
        if (next[from] == unknown) return {};
        Chain chain{from, next[from]};
        while (chain.back() != to)
            chain.push_back(next[chain.back()]);
        return chain;
    }

    // A rival write must precede the source or follow the read. Records which,
    // or returns the contradiction if it can do neither.
    std::string constrain(std::size_t source, std::size_t read,
                          std::size_t rival) {
        Chain toRival =
            source == initial ? Chain(1, rival) : path(source, rival);
        const Chain toRead = path(rival, read);
        if (!toRival.empty() && !toRead.empty()) {
            toRival.insert(toRival.end(), toRead.begin() + 1, toRead.end());
            return text::message(
                "{read}, but it should already see the newer {write}. Each of "
                "these operations must precede the next: {chain}.",
                {{"read", clause(read)},
                 {"write", written(rival)},
                 {"chain", chainText(toRival)}});
        }
        if (!toRival.empty()) {
            reasons_[edge(read, rival)] = text::message(
                "{read}, which is possible only before {write}. ",
                {{"read", clause(read)}, {"write", clause(rival)}});
        } else if (!toRead.empty()) {
            const std::size_t previous = toRead[toRead.size() - 2];
            const bool sawRival = sourceOf(previous) == rival;
            reasons_[edge(rival, source)] = text::message(
                "{earlier} before {read}, so {first} must be written before "
                "{second}. ",
                {{"earlier", clause(sawRival ? previous : rival)},
                 {"read", clause(read)},
                 {"first", written(rival)},
                 {"second", written(source)}});
        }
        return {};
    }

    std::string chainText(const Chain& chain) const {
        std::vector<std::string> clauses;
        for (const std::size_t i : chain)
            clauses.push_back(clause(i));
        return text::join(clauses, "\u00A0→ ");
    }

    std::string explainCycle(const Chain& cycle) const {
        std::string premises;
        bool isObvious = cycle.size() == 3;
        for (std::size_t i = 1; i < cycle.size(); ++i) {
            const std::string& reason = reasons_[edge(cycle[i - 1], cycle[i])];
            premises += reason;
            isObvious = isObvious && !reason.empty();
        }
        if (isObvious) return premises + "No single order can satisfy both.";
        return premises +
               text::message("The required order is a cycle: {chain}.",
                             {{"chain", chainText(cycle)}});
    }

    const GivenState& state_;
    const std::vector<GivenOperation>& all_;
    const Setup& setup_;
    std::vector<bool> edges_;
    std::vector<std::string> reasons_;  // for the edges that are inferred
};

}  // namespace

std::string equationText(const std::string& left, const std::string& right) {
    return left + "\u00A0=\u00A0" + right;
}

std::string predicateOf(const GivenOperation& one, const Setup& setup) {
    const std::string key = setup.label(one.key);
    const std::string value = setup.label(one.value);
    if (one.what == What::read && one.value == "none")
        return "finds no value for " + key;
    if (one.what != What::cas)
        return (one.writes() ? "writes " : "reads ") + equationText(key, value);
    return (one.writes() ? "changes " : "fails to change ") + key + " from " +
           setup.label(one.expected) + " to " + value;
}

std::string clauseOf(const GivenOperation& one, const Setup& setup) {
    return setup.label(one.clientName()) + ' ' + predicateOf(one, setup);
}

bool couldHaveRead(const GivenOperation& reader, const GivenOperation& write) {
    if (&reader == &write || !write.writes() || reader.key != write.key)
        return false;
    if (reader.what != What::cas) return reader.observed() == write.value;
    return (reader.expected == write.value) !=
           (reader.outcome == Outcome::failed);
}

std::string explainContradiction(const GivenState& state, Model model,
                                 const Setup& setup) {
    if (model > Model::causal) return {};
    if (model != Model::causal)
        return PrecedenceGraph(state, model, setup).explain(std::nullopt);
    // Causal consistency lets each client have its own order.
    for (std::uint32_t client = 0; client < setup.scenario.spares.size();
         ++client) {
        std::string reason =
            PrecedenceGraph(state, model, setup).explain(client);
        if (!reason.empty()) return reason;
    }
    return {};
}

}  // namespace lockstep::cap
