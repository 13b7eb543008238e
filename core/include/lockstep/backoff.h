// SPDX-License-Identifier: GPL-3.0-or-later
/// \file
/// The delays between retries, without a simulation.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "lockstep/result.h"

namespace lockstep::api {

/// How the delay grows. For retry n, counting from 1, it is:
enum class BackoffGrowth {
    constant,     ///< `base`
    linear,       ///< `base * n`
    exponential,  ///< `base * pow(factor, n - 1)`
};

/// The range from which each wait is drawn.
enum class Jitter {
    none,          ///< Exactly the delay.
    full,          ///< From 0 to the delay.
    equal,         ///< From half the delay to the whole delay.
    decorrelated,  ///< From `base` to three times the previous wait.
    fifth,         ///< The delay plus or minus 20%.
};

/// The schedule. Durations go up to a day.
struct BackoffOptions {
    BackoffGrowth growth = BackoffGrowth::exponential;  ///< See BackoffGrowth.
    Duration base = std::chrono::milliseconds(100);     ///< The first delay.
    double factor = 2;                                  ///< From 1 to 100.
    Duration cap = std::chrono::seconds(30);            ///< No wait is longer.
    Jitter jitter = Jitter::full;                       ///< See Jitter.
    int maxAttempts = 4;  ///< Including the first attempt; up to 10,000.
};

/// The retry schedule of one operation. The caller does the waiting.
///
/// **Ownership.** A plain value. A copy produces the same waits.
///
/// **Errors.** Only create() can fail.
///
/// **Threads.** Use it on one thread at a time.
///
/// **Cost.** Retry n takes at most n multiplications, and allocates nothing.
class Backoff {
public:
    /// The seed determines the jitter. Give each client its own, or they will
    /// all retry at the same moments.
    static Result<Backoff> create(const BackoffOptions& options,
                                  std::uint64_t seed);

    /// Call this after a failed attempt. Returns how long to wait before the
    /// next one, or nothing if no attempts remain.
    [[nodiscard]] std::optional<Duration> next();
    /// Starts the schedule over for another operation, with new jitter.
    void reset();
    /// Returns one line for each option that was set but has no effect.
    std::vector<std::string> warnings() const;

private:
    Backoff(const BackoffOptions& options, std::uint64_t seed);

    BackoffOptions options_;
    std::uint64_t randomState_;
    Duration previous_;
    int attempts_ = 1;
};

}  // namespace lockstep::api
