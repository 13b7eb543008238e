// SPDX-License-Identifier: GPL-3.0-or-later
// Tells whether an answer depends on chance, by asking with other seeds.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "authoring/premise.h"
#include "lesson/side_by_side.h"

namespace lockstep::authoring {

class OtherSeeds {
public:
    // Repeats the run's steps so far, in the same order, with other seeds. This
    // leads to the same state, but with other timeouts and latencies to come.
    OtherSeeds(const RunPath& moment, const Timeline& run);

    // Plays the premise, for the calls to agreeOn() that follow.
    void suppose(const Premise& premise);
    // Whether the fact always makes this change by the premise's end.
    bool agreeOn(const lesson::Contrast& change) const;
    // Whether this is always its first change after the given steps.
    bool agreeOnNext(const lesson::Contrast& change) const;
    bool agreeOnMilestone(const AnyWorld& original) const;

private:
    struct Sample {
        std::unique_ptr<AnyWorld> start;
        // Both are null if the given steps cannot happen.
        std::unique_ptr<AnyWorld> given = {};
        std::unique_ptr<AnyWorld> end = {};
    };
    using Answer = FunctionRef<std::string(const Sample&, const Glob&)>;

    bool agree(const lesson::Contrast& change, Answer answer) const;

    std::vector<Sample> samples_;
};

std::string factValue(const AnyWorld& world, const Glob& fact);

}  // namespace lockstep::authoring
