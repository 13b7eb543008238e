// SPDX-License-Identifier: GPL-3.0-or-later
// What a question tells students about the way to its outcome.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "authoring/run_path.h"

namespace lockstep::authoring {

struct Premise {
    // A step that students cannot foresee, so the question states it.
    struct Given {
        Step step = 0;
        Due due;
        bool followsClock = false;  // other steps come directly before it
        std::string sentence;
    };
    // When the answer is read, counting from the last given step.
    enum class Until {
        now,
        delivered,    // all messages, by hand, while no time passes
        quiet,        // no message is in flight
        undisturbed,  // the same, and no timer expires before that
        elapsed,
        changed,  // the fact's next change
    };

    std::vector<Given> givens;
    Until until = Until::now;
    Duration length{};
    bool onlyDelivers = false;  // no timer expires after the given steps

    // Takes a question without a capital letter or question mark.
    std::string ask(const std::string& question) const;
};

// `run` is at `outcome`. Nothing if the way there has no short description.
std::optional<Premise> premiseOf(const RunPath& moment, const RunPath& outcome,
                                 const Timeline& run);

bool hasMessages(const AnyWorld& world);

}  // namespace lockstep::authoring
