// SPDX-License-Identifier: GPL-3.0-or-later
#include "explorer/expansion.h"

namespace lockstep::explorer {

Expansion::Expansion(Player& player, const StateTree& tree)
    : player_(player),
      tree_(tree),
      ladder_(Position(player.start()), tree),
      next_(player.start()) {}

Expansion::~Expansion() = default;

std::uint64_t Expansion::startsAs() {
    const Position start(player_.start());
    return player_.identity(start, player_.fingerprint(start));
}

void Expansion::expand(Portion& portion, std::size_t depth) {
    portion.candidates.clear();
    portion.transitions = 0;
    portion.breach.reset();
    for (auto state = portion.first; state < portion.last; ++state) {
        expandState(state, depth, portion);
        if (portion.breach) return;
    }
}

std::vector<Action> Expansion::pathTo(const Breach& breach, std::size_t depth) {
    std::vector<Action> path(depth + 1);
    StateTree::Number state = breach.state;
    Code code = breach.code;
    for (std::size_t d = depth + 1; d-- > 0;) {
        path[d] = player_.action(climb(state, d), code);
        code = tree_.code(state);
        state = tree_.parent(state);
    }
    return path;
}

void Expansion::expandState(StateTree::Number state, std::size_t depth,
                            Portion& portion) {
    const Position& at = climb(state, depth);
    const std::uint64_t before = player_.fingerprint(at);
    player_.list(at, codes_);
    for (const Code code : codes_) {
        next_ = at;
        player_.play(next_, code);
        ++portion.transitions;
        const std::uint64_t after = player_.fingerprint(next_);
        // An action that changes nothing only wastes its budget.
        if (after == before) continue;
        const int broken = player_.broken(at, next_);
        if (broken >= 0) {
            portion.breach = {state, code, broken};
            return;
        }
        portion.candidates.push_back(
            {player_.identity(next_, after), state, code});
    }
}

const Position& Expansion::climb(StateTree::Number state, std::size_t depth) {
    const auto step = [this](const Position& from, Position& to, Code code) {
        to = from;
        player_.play(to, code);
    };
    return ladder_.climb(state, depth, step).place;
}

}  // namespace lockstep::explorer
