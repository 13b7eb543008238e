// SPDX-License-Identifier: GPL-3.0-or-later
#include "explorer/reach/general_search.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace lockstep::reach {

GeneralSearch::GeneralSearch(const MoveGroups& moves, const Attempt& start,
                             Referee& referee)
    : moves_(moves), start_(start), attempt_(start), referee_(referee) {
    open_[0].emplace(0, 0);
}

std::size_t GeneralSearch::memory() const {
    constexpr std::size_t bytesPerNode = 160;  // with `open_` and `seen_`
    return nodes_.size() * bytesPerNode;
}

GeneralSearch::Path GeneralSearch::pathTo(std::size_t node) const {
    Path path;
    for (; node != 0; node = nodes_[node].parent)
        path.push_back(nodes_[node].move);
    std::reverse(path.begin(), path.end());
    return path;
}

void GeneralSearch::replay(const Path& path) {
    attempt_ = start_;
    for (const Move* move : path)
        move->play(attempt_);
}

// The closest states can be a dead end, such as a counter that is already too
// high, so states at other distances also get a turn.
std::size_t GeneralSearch::takeNext() {
    auto level = open_.begin();
    if (referee_.random(2) == 0)
        std::advance(level, referee_.random(open_.size()));
    const std::size_t node = level->second.begin()->second;
    level->second.erase(level->second.begin());
    if (level->second.empty()) open_.erase(level);
    return node;
}

std::optional<Attempt> GeneralSearch::expand(std::size_t node, int& attempts) {
    replay(pathTo(node));
    const Attempt parent = attempt_;
    std::size_t found = 0;
    std::size_t fewest = SIZE_MAX;
    for (const auto& group : moves_) {
        for (const Move& move : group) {
            if (attempt_.entries().size() != parent.entries().size())
                attempt_ = parent;
            if (!referee_.mayContinue() || !move.play(attempt_)) continue;
            --attempts;
            const double distance = referee_.score(attempt_);
            const std::uint64_t state =
                attempt_.world().digest() + attempt_.violated();
            if (!seen_.insert(state).second && distance > 0) continue;
            const std::size_t length = attempt_.entries().size();
            if (distance > 0) open_[distance].emplace(length, nodes_.size());
            if (distance == 0 && length < fewest) {
                found = nodes_.size();
                fewest = length;
            }
            nodes_.push_back({node, &move});
        }
    }
    if (found == 0) return std::nullopt;
    return shortened(pathTo(found));
}

std::optional<Attempt> GeneralSearch::searchBestFirst(int attempts) {
    while (attempts > 0 && !open_.empty() && referee_.mayContinue())
        if (auto found = expand(takeNext(), attempts)) return found;
    return std::nullopt;
}

// Plays a variation of `edited_`, and returns the moves that had an effect.
GeneralSearch::Path GeneralSearch::playEdited() {
    constexpr int triesPerMove = 12;
    Path draft = edited_;  // null stands for a random move
    do {
        const bool removes = !draft.empty() && referee_.random(5) < 2;
        const auto at = static_cast<std::ptrdiff_t>(
            referee_.random(draft.size() + (removes ? 0 : 1)));
        if (removes) draft.erase(draft.begin() + at);
        if (!removes || referee_.random(3) == 0)
            draft.insert(draft.begin() + at, nullptr);
    } while (referee_.random(2) == 0);
    attempt_ = start_;
    Path path;
    const auto tryMove = [&](const Move& move) {
        const std::size_t before = attempt_.entries().size();
        move.play(attempt_);
        if (attempt_.entries().size() == before) return false;
        path.push_back(&move);
        return true;
    };
    for (const Move* move : draft) {
        if (move) tryMove(*move);
        const auto& group = moves_[referee_.random(moves_.size())];
        for (int i = 0; !move && i < triesPerMove; ++i)
            if (tryMove(group[referee_.random(group.size())])) break;
    }
    return path;
}

std::optional<Attempt> GeneralSearch::searchByEditing(int attempts) {
    constexpr int patience = 2000;
    constexpr double distanceWeight = 8;
    constexpr double stepCost = 0.02;
    constexpr std::size_t freeSteps = 40;
    for (int i = 0; i < attempts && referee_.mayContinue(); ++i) {
        if (editsLeft_-- == 0) {
            edited_.clear();
            editedCost_ = lowestCost_ = HUGE_VAL;
        }
        Path path = playEdited();
        const double distance = referee_.score(attempt_);
        if (distance == 0) {
            editsLeft_ = 0;
            return shortened(std::move(path));
        }
        const auto length = std::max(attempt_.entries().size(), freeSteps);
        const double cost =
            distanceWeight * distance + stepCost * static_cast<double>(length);
        if (cost < lowestCost_) editsLeft_ = patience;
        lowestCost_ = std::min(lowestCost_, cost);
        if (!referee_.accepts(cost, editedCost_)) continue;
        edited_ = std::move(path);
        editedCost_ = cost;
    }
    return std::nullopt;
}

// Removes single moves and pairs of moves for as long as the run still works.
Attempt GeneralSearch::shortened(Path path) {
    constexpr std::size_t widestPair = 12;
    for (std::size_t before = 0; before != path.size();) {
        before = path.size();
        for (std::size_t gap = 0; gap <= widestPair; ++gap) {
            for (std::size_t i = path.size(); i-- > 0;) {
                if (i + gap >= path.size() || !referee_.mayContinue()) continue;
                Path shorter = path;
                shorter[i] = shorter[i + gap] = nullptr;
                std::erase(shorter, nullptr);
                replay(shorter);
                if (referee_.score(attempt_) == 0) path = std::move(shorter);
            }
        }
    }
    replay(path);
    return attempt_;
}

}  // namespace lockstep::reach
