// SPDX-License-Identifier: GPL-3.0-or-later
// Many runs of a few variants, with the same results on any number of threads.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>

#include "experiment/measured_run.h"

namespace lockstep::experiment {

inline constexpr std::size_t maxSweepRuns = 100'000;
inline constexpr std::uint64_t maxSweepSteps = 2'000'000'000;

struct Factor {
    std::string setting;
    std::vector<std::string> values;

    bool operator==(const Factor&) const = default;
};

// Every combination of the factors' values is applied to every variant, which
// gives a cell. Each cell runs with the seeds from 1 up. Runs are numbered so
// that the seed changes fastest, then the variant, and the first factor last.
struct SweepPlan {
    std::vector<Variant> variants;
    std::vector<Factor> factors = {};
    std::size_t seeds = 1;
    std::vector<Measure> measures = {};
    // So many of the last measures only support the verdict.
    std::size_t supporting = 0;

    std::size_t reportedMeasures() const {
        return measures.size() - supporting;
    }

    // Stops counting at maxSweepRuns + 1.
    std::size_t runCount() const;
    std::uint64_t seedOf(std::size_t run) const { return run % seeds + 1; }
    Changes factorsOf(std::size_t run) const;
    Variant variantAt(std::size_t run) const;

    bool hasSameRuns(const SweepPlan& other) const {
        return variants == other.variants && factors == other.factors &&
               seeds == other.seeds && measures == other.measures;
    }
};

enum class SweepPurpose { data, verdict };

// Adds the measures that the checks need and, for a verdict, those that can
// show a cost. Call it once, on a plan whose scripts are valid and that has a
// measure.
void completePlan(SweepPlan& plan, SweepPurpose purpose,
                  const Catalog& catalog);

// Why a plan is invalid or too large, in one line. Empty if it can run. Each
// value is read once, and the steps are estimated from the start of two runs.
std::string checkPlan(const SweepPlan& plan, const Catalog& catalog);

// All member functions are thread-safe. The caller supplies the threads.
class Sweep {
public:
    // Requires a plan that passes checkPlan(). The catalog must outlive the
    // sweep.
    Sweep(SweepPlan plan, const Catalog& catalog);

    const SweepPlan& plan() const { return plan_; }
    std::size_t size() const { return results_.size(); }
    std::size_t doneCount() const { return doneCount_; }
    bool isRunning() const { return !isStopped_ && doneCount_ < size(); }
    // Null until that run is done.
    const RunResult* result(std::size_t run) const {
        return isDone_[run] ? &results_[run] : nullptr;
    }

    // Takes runs in order until none is left. Call it on each thread.
    // A `cancel` flag takes the place of stop().
    void work(const std::atomic<bool>* cancel = nullptr,
              const std::function<void()>& afterRun = {});
    // Abandons the runs in progress, and keeps the finished ones.
    void stop() { isStopped_ = true; }

    // For workers that share no memory. Store each run only once.
    RunResult compute(std::size_t run,
                      const std::atomic<bool>* cancel = nullptr) const;
    void store(std::size_t run, RunResult outcome);

private:
    SweepPlan plan_;
    const Catalog& catalog_;
    std::vector<RunResult> results_;
    std::vector<std::atomic<bool>> isDone_;
    std::atomic<std::size_t> next_ = 0;
    std::atomic<std::size_t> doneCount_ = 0;
    std::atomic<bool> isStopped_ = false;
};

}  // namespace lockstep::experiment
