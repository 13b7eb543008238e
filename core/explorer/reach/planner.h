// SPDX-License-Identifier: GPL-3.0-or-later
// How a topic guides the search with large moves. See README.md.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "explorer/reach/attempt.h"
#include "explorer/reach/constraints.h"

namespace lockstep::reach {

// The decisions of one attempt. A plan gets the option that it prefers, except
// where the search has overridden it.
struct Decisions {
    struct Decision {
        // Together, these identify the same decision in other attempts.
        std::uint8_t kind = 0;
        std::uint32_t era = 0;  // a term or a ballot
        std::uint32_t subject = 0;

        std::uint32_t options = 0;
        std::uint32_t taken = 0;

        bool isSame(const Decision& other) const {
            return kind == other.kind && era == other.era &&
                   subject == other.subject;
        }
    };

    // Returns `preferred` or another number below `options`.
    template <class Kind>
    std::uint32_t choose(Kind kind, std::uint32_t era, std::uint32_t subject,
                         std::size_t options, std::uint32_t preferred = 0) {
        return decide({static_cast<std::uint8_t>(kind), era, subject,
                       static_cast<std::uint32_t>(options), preferred});
    }
    template <class Kind>
    bool whether(Kind kind, std::uint32_t era, std::uint32_t subject,
                 bool preferred = false) {
        return choose(kind, era, subject, 2, preferred ? 1 : 0) != 0;
    }
    std::uint32_t decide(Decision decision);

    std::vector<Decision> overrides;
    std::vector<Decision> made;
};

// Plays one whole attempt. It may miss the target, but must be deterministic.
using Plan = std::function<void(Attempt&, Decisions&)>;

// Why no run satisfies some constraints.
struct Exclusion {
    std::optional<std::size_t> invariant;  // none for a contradiction
    std::string explanation;
};

struct Planner {
    // Empty if the target is too large to plan for.
    Plan (*plan)(const AnyWorld& start, const Constraints& constraints);
    // Gets the first and last state of the starting script, and only if there
    // are no flaws, lost disks, or special or unlisted actions. A `given` state
    // may be impossible in ways that no check detects, so it needs its own
    // proofs.
    std::optional<Exclusion> (*exclude)(const AnyWorld& first,
                                        const AnyWorld& last,
                                        const Constraints& constraints);
    // Advice if a value is written in a way that its fact never is, or empty.
    std::string (*checkNotation)(const AnyWorld& start,
                                 const Constraints& constraints);
    // Actions that `exclude` does not account for. The search takes one only if
    // the target asks for one of its facts.
    struct SpecialAction {
        const char* verb;
        const char* facts;  // a glob; null for never
    };
    std::vector<SpecialAction> specialActions;
    const char* assumptions;  // of `exclude`, as a sentence
    // A line that lifts a restriction of the default settings. The search tries
    // it last, and only if the script leaves that setting alone.
    const char* fallbackSetting = nullptr;
};

}  // namespace lockstep::reach
