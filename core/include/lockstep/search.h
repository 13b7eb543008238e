// SPDX-License-Identifier: GPL-3.0-or-later
/// \file
/// A bounded model checker, which looks for a run that violates an invariant.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "lockstep/result.h"

namespace lockstep::api {

/// The order in which states are visited.
enum class SearchOrder {
    breadthFirst,  ///< Finds a shortest counterexample.
    depthFirst,    ///< Follows each path to its end.
    randomWalks,   ///< Samples paths, and needs almost no memory.
};

/// How far a running search has come.
struct SearchProgress {
    std::uint64_t states = 0;  ///< Distinct states; 0 for random walks.
    std::uint64_t queued = 0;  ///< States that are yet to be expanded.
    std::uint64_t walks = 0;   ///< Finished random walks.
    std::uint64_t bytes = 0;   ///< The approximate memory in use.
    int depth = 0;             ///< The length of the current paths.
    double seconds = 0;        ///< The real time so far.
    double rate = 0;  ///< States per second, or steps for random walks.
};

/// Where a search starts, and its bounds. Set either `topic` or `script`.
///
/// Given only a topic and one flaw, the search chooses a starting state and
/// budgets that expose the flaw. Some flaws only cost time, and the report then
/// says that they violate no invariant.
struct SearchOptions {
    std::string topic = {};   ///< Starts from this topic's initial state.
    std::string script = {};  ///< Starts at its end; see Simulation::script().
    int serverCount = 0;      ///< With `topic`; 0 is a small default.
    std::vector<Setting> settings = {};   ///< Applied before the search.
    std::vector<std::string> flaws = {};  ///< Switched on before the search.
    /// How often an action can occur on one path, such as `crash=1`. The kinds
    /// are `loss`, `duplicate`, `crash`, `restart`, `partition`, `heal` and the
    /// topic's actions. The rest keep their defaults; deliveries are unlimited.
    std::vector<std::string> budgets = {};
    std::string invariant = {};  ///< The only one to check; empty checks all.
    SearchOrder order = SearchOrder::breadthFirst;  ///< See SearchOrder.
    int maxDepth = 0;                   ///< In steps; 0 is unlimited.
    std::uint64_t maxStates = 0;        ///< 0 is unlimited.
    std::uint64_t maxMegabytes = 1024;  ///< The limit on memory.
    std::uint64_t walks = 10'000;       ///< The number of random walks.
    std::uint64_t seed = 1;             ///< Determines the random walks.
    bool symmetry = false;    ///< Merges states that differ only in names.
    int threads = 0;          ///< Up to 64; 0 is one per core.
    bool jsonReport = false;  ///< Writes SearchResult::report as JSON.
    const std::atomic<bool>* cancel = nullptr;  ///< Set it to stop early.
    /// Called a few times a second, possibly on another thread. Must not throw.
    std::function<void(const SearchProgress&)> onProgress = {};

    /// Returns one line for each option that is set but would have no effect.
    std::vector<std::string> warnings() const;
};

/// A run that violates an invariant.
struct Counterexample {
    std::string invariant;             ///< A stable name, such as `agreement`.
    std::string explanation;           ///< In English.
    std::vector<std::string> actions;  ///< Script lines, from the start state.
    std::string script;  ///< The whole run, for Simulation::fromScript().
};

/// How a search ended.
struct SearchResult {
    std::optional<Counterexample> counterexample;  ///< If it found one.
    /// True if it checked every state within the budgets and found nothing.
    /// False if it found something, sampled, hit a limit or was canceled.
    bool isExhaustive = false;
    std::uint64_t states = 0;  ///< The distinct states that it visited.
    std::string report;        ///< What `lockstep explore` would print.
};

/// Tries the possible orders of deliveries, timeouts and faults.
///
/// **Ownership.** The call blocks, and keeps no reference to the options.
///
/// **Errors.** Fails on invalid options, or unless Topic::isSearchable. Finding
/// no counterexample is not an error.
///
/// **Threads.** Thread-safe. It starts and joins its own threads, and their
/// number does not affect the result.
///
/// **Cost.** Exponential in the budgets and servers, up to the given limits.
Result<SearchResult> findCounterexample(const SearchOptions& options);

}  // namespace lockstep::api
