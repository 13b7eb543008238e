// SPDX-License-Identifier: GPL-3.0-or-later
// Simulates a comparison's lanes in short slices, between which a window stays responsive. This
// needs no threads, so it also works in the browser.
#pragma once

#include "session/compare/lanes.h"

namespace lockstep::session {

class LaneBuilder {
public:
    static constexpr Step maxSteps = 1'000'000;

    // Nothing if a lane cannot start.
    static std::optional<LaneBuilder> start(const experiment::Experiment& comparison,
                                            const Catalog& catalog, std::string& error);

    // Works for about this much real time, or else to the end. Short lanes always finish.
    void work(std::optional<std::chrono::milliseconds> slice = {});
    bool isDone() const;
    double progress() const;
    // Why the runs so far cannot have this measure. Empty if they can.
    std::string checkMeasure(const std::string& id) const;
    // Call it once. Lanes that are not done end where they are.
    Lanes finish();

private:
    std::vector<std::unique_ptr<experiment::VariantPlayer>> players_;
    std::vector<std::string> names_;
    std::vector<experiment::Measure> measures_;
};

}  // namespace lockstep::session
