// SPDX-License-Identifier: GPL-3.0-or-later
// Plays one variant. Lanes and sweeps share this code, so a point of a sweep is
// exactly the run that its lane shows.
#pragma once

#include <atomic>
#include <memory>

#include "experiment/backlog.h"
#include "experiment/experiment.h"
#include "experiment/measure.h"

namespace lockstep::experiment {

struct RunLimits {
    Step maxSteps = script::mostSteps;
    // So many steps are narrated and checked, which makes them much slower.
    Step detailedSteps = 0;
    const std::atomic<bool>* isStopped = nullptr;
    // The run may end once so many of its first readings are final. With 0, it
    // never ends early.
    std::size_t neededReadings = 0;
};

// What shows whether a run is the one that its label describes.
struct RunNotes {
    std::string problem = {};  // why it did not finish; empty if it did
    std::size_t skippedCount = 0;
    std::string skipped = {};    // the first such action, with its reason
    std::string unreached = {};  // the first action after the end of the run
    std::vector<std::string> overridden =
        {};                         // settings that an action changed
    std::string suspectInput = {};  // valid, but probably a mistake
    std::uint32_t timing = 0;       // a hash of the times of all steps
    Backlog backlog = {};
    // The header lines that exempt a server or link from a changed setting.
    std::vector<std::string> exceptions = {};
    std::int64_t microseconds = 0;  // the run's length

    bool operator==(const RunNotes&) const = default;
};

// Sets `overridden`, `exceptions` and `suspectInput`, which are known before
// the run.
void noteSuspectSettings(RunNotes& notes, const script::Script& script,
                         const Variant& variant);

struct RunResult {
    std::vector<Reading> readings;  // one for each measure
    RunNotes notes = {};

    bool operator==(const RunResult&) const = default;
};

// Equal for runs that took their steps at the same times and measured the same.
// A state's digest would also differ by an unused seed or setting.
std::uint64_t fingerprintOf(const RunResult& run);

struct MeasuredRun {
    std::shared_ptr<Timeline> timeline;
    std::vector<Meter> meters = {};
    RunNotes notes = {};
    bool endedEarly = false;  // only final readings and violations are valid

    // At the timeline's position.
    std::vector<Reading> readings() const;
};

// Plays a run in pieces, so that a long one does not block a window.
class VariantPlayer {
public:
    // `script` comes from readVariant().
    VariantPlayer(script::Script script, Variant variant,
                  const std::vector<Measure>& measures,
                  const RunLimits& limits);
    ~VariantPlayer();
    VariantPlayer(const VariantPlayer&) = delete;
    VariantPlayer& operator=(const VariantPlayer&) = delete;

    void advance(Step steps);
    bool isDone() const;
    const Timeline& timeline() const;
    // An estimate, from 0 to 1.
    double progress() const;
    // Call it once. A run that is not done is marked as stopped.
    MeasuredRun finish();

private:
    class Implementation;
    std::unique_ptr<Implementation> player_;
};

MeasuredRun playVariant(const script::Script& script, const Variant& variant,
                        const std::vector<Measure>& measures,
                        const RunLimits& limits = {});

// The simulated time that the script and the variant ask for, at most.
Duration plannedLength(const script::Script& script, const Variant& variant);

}  // namespace lockstep::experiment
