// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <vector>

#include "explorer/search.h"

namespace lockstep::explorer {
namespace {

// Leaves out of a path to a violation what is not needed for it: larger parts
// first, then single actions ("delta debugging", Zeller and Hildebrandt 2002).
// What stays is a path that breaks the same invariant, if not a shortest one.
class Shortening {
public:
    Shortening(const Player& player, int invariant)
        : player_(player), invariant_(invariant) {}

    std::vector<Action> of(const std::vector<Action>& path) {
        Attempt best = follow(path);
        if (!best.breaks) return path;
        for (std::size_t part = best.keys.size() / 2; part > 0;) {
            const std::size_t before = best.keys.size();
            leaveOutParts(best, part);
            const bool again = part == 1 && best.keys.size() < before;
            if (!again) part /= 2;
        }
        return best.path;
    }

private:
    // An action by what it does: message ids change when others are left out.
    struct ActionKey {
        Verb verb{};
        ServerId a;
        ServerId b;
        std::uint64_t what = 0;

        bool operator==(const ActionKey&) const = default;
    };
    struct Attempt {
        std::vector<ActionKey> keys;
        std::vector<Action> path;
        bool breaks = false;
    };

    // A message is known by its mark; what a verb takes may change.
    ActionKey keyOf(const Position& at, const Action& action) const {
        ActionKey key{action.verb, action.a, action.b, 0};
        const std::uint64_t message = player_.messageKey(at, action.n);
        if (message != 0 && !isTopicVerb(action.verb)) {
            key.what = message;
        } else if (action.verb == Verb::partition) {
            key.what = action.n;
        }
        return key;
    }

    void leaveOutParts(Attempt& best, std::size_t part) {
        for (std::size_t at = 0; at < best.keys.size();) {
            std::vector<ActionKey> fewer = best.keys;
            const auto first = fewer.begin() + static_cast<std::ptrdiff_t>(at);
            const std::size_t end = std::min(at + part, fewer.size());
            fewer.erase(first,
                        fewer.begin() + static_cast<std::ptrdiff_t>(end));
            Attempt attempt = follow(fewer);
            if (attempt.breaks) {
                best = std::move(attempt);
            } else {
                at += part;
            }
        }
    }

    Attempt follow(const std::vector<Action>& path) {
        return follow(path.size(), [&](std::size_t i, const Position& at,
                                       const Action& action) {
            return keyOf(at, action) == keyOf(at, path[i]);
        });
    }

    Attempt follow(const std::vector<ActionKey>& keys) {
        return follow(keys.size(), [&](std::size_t i, const Position& at,
                                       const Action& action) {
            return keyOf(at, action) == keys[i];
        });
    }

    // Plays what is wanted, leaving out what is not possible any more, until
    // the invariant breaks.
    template <class IsWanted>
    Attempt follow(std::size_t count, IsWanted isWanted) {
        Attempt attempt;
        Position at(player_.start());
        for (std::size_t i = 0; i < count && !attempt.breaks; ++i) {
            player_.fingerprint(at);  // for the marks
            player_.list(at, codes_);
            for (const Code code : codes_) {
                const Action action = player_.action(at, code);
                if (!isWanted(i, at, action)) continue;
                const Position before = at;
                attempt.keys.push_back(keyOf(at, action));
                attempt.path.push_back(action);
                player_.play(at, code);
                attempt.breaks = player_.broken(before, at) == invariant_;
                break;
            }
        }
        return attempt;
    }

    const Player& player_;
    int invariant_;
    std::vector<Code> codes_;
};

}  // namespace

std::vector<Action> shortened(const Player& player, int invariant,
                              const std::vector<Action>& path) {
    return Shortening(player, invariant).of(path);
}

}  // namespace lockstep::explorer
