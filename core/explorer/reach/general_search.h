// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "explorer/reach/moves.h"
#include "explorer/reach/referee.h"

namespace lockstep::reach {

// Searches any topic, guided only by the distance to the target. Both
// strategies continue where they left off, and return a run that reaches it.
class GeneralSearch {
public:
    // The moves must outlive the search.
    GeneralSearch(const MoveGroups& moves, const Attempt& start,
                  Referee& referee);

    std::optional<Attempt> searchBestFirst(int attempts);
    // Inserts and removes moves anywhere in one run. This repairs early
    // mistakes, and gets far even where the distance gives no hint.
    std::optional<Attempt> searchByEditing(int attempts);
    std::size_t memory() const;

private:
    using Path = std::vector<const Move*>;
    // States are replayed when they are needed, which keeps nodes small.
    struct Node {
        std::size_t parent = 0;
        const Move* move = nullptr;
    };

    Path pathTo(std::size_t node) const;
    void replay(const Path& path);
    std::size_t takeNext();
    std::optional<Attempt> expand(std::size_t node, int& attempts);
    Path playEdited();
    Attempt shortened(Path path);

    const MoveGroups& moves_;
    Attempt start_;
    Attempt attempt_;
    Referee& referee_;

    std::vector<Node> nodes_{Node{}};
    // Unexpanded nodes by distance, and then by the length of their run.
    std::map<double, std::multimap<std::size_t, std::size_t>> open_;
    std::set<std::uint64_t> seen_;

    Path edited_;
    double editedCost_ = 0;
    double lowestCost_ = 0;
    int editsLeft_ = 0;  // until a restart
};

}  // namespace lockstep::reach
