// SPDX-License-Identifier: GPL-3.0-or-later
/// \file
/// A circuit breaker, without a simulation.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "lockstep/result.h"

namespace lockstep::api {

/// What makes a breaker open.
enum class TripRule {
    consecutive,  ///< `failures` failures in a row.
    countWindow,  ///< A high rate among the last `windowSize` calls.
    timeWindow,   ///< A high rate during the last `windowDuration`.
};

/// A breaker's state.
enum class BreakerState {
    closed,    ///< Calls pass.
    open,      ///< Calls are rejected.
    halfOpen,  ///< A few probes pass, to test for recovery.
};

/// How a call ended.
enum class CallOutcome {
    success,  ///< The dependency answered.
    failure,  ///< An error or a timeout.
    ignored,  ///< Neither, such as a bad request. A probe's permit is reused.
};

/// The rules. Counts go up to a million, and durations up to a day. create()
/// refuses an option that the trip rule does not use.
struct CircuitBreakerOptions {
    TripRule trip = TripRule::consecutive;               ///< See TripRule.
    int failures = 5;                                    ///< For `consecutive`.
    int windowSize = 100;                                ///< For `countWindow`.
    Duration windowDuration = std::chrono::seconds(10);  ///< For `timeWindow`.
    int minimumCalls = 5;      ///< A window's rates count from this many calls.
    double failureRate = 0.5;  ///< A window trips at this share of failures.
    double slowRate = 1;       ///< It also trips at this share of slow calls.
    Duration slowCall = std::chrono::seconds(2);  ///< A longer call is slow.
    Duration wait = std::chrono::seconds(5);      ///< How long it stays open.
    double waitJitter = 0;   ///< Varies each wait by up to this share of it.
    std::uint64_t seed = 1;  ///< For that jitter. Give each process its own.
    int probes = 1;          ///< How many calls pass while it is half-open.
    /// It reopens if the probes have not ended by then. Without this, a probe
    /// that is never recorded leaves the breaker half-open forever.
    std::optional<Duration> probeTimeout = {};
};

/// Stops calling a dependency that keeps failing. Call tryAcquire() before each
/// call and record() after it. Calls can overlap.
///
/// **Ownership.** It copies its options. It can be moved but not copied. After
/// a move, the source can only be assigned to or destroyed.
///
/// **Errors.** Only create() can fail.
///
/// **Threads.** Use it on one thread at a time, or guard it with a mutex. You
/// need not hold the mutex during the protected call.
///
/// **Cost.** Each call is amortized O(1), or O(log N) if N permits are recorded
/// out of order. Memory is proportional to those and the calls in the window.
class CircuitBreaker {
public:
    /// Permission to make one call.
    class Permit {
        friend class CircuitBreaker;
        Permit() = default;
        std::uint32_t period_ = 0;
        Duration started_{};
        const void* issuer_ = nullptr;
        std::uint64_t ticket_ = 0;
    };

    /// Creates a closed breaker.
    static Result<CircuitBreaker> create(
        const CircuitBreakerOptions& options = {});

    /// Returns a permit, or nothing if the call must be rejected.
    [[nodiscard]] std::optional<Permit> tryAcquire(Timestamp now);
    /// Reports how a call ended. Call it once for each permit. The outcome is
    /// ignored if the permit or a copy was already recorded, if another breaker
    /// issued it, or if the state has changed since it was issued.
    void record(const Permit& permit, CallOutcome outcome, Timestamp now);
    /// Returns the state as of the last call. An open breaker becomes half-open
    /// at the first tryAcquire() after its wait.
    BreakerState state() const;
    /// Closes the breaker, and clears its counts.
    void reset();
    /// Returns one line for each option that was set but has no effect.
    std::vector<std::string> warnings() const;

    /// \cond
    CircuitBreaker(CircuitBreaker&& other) noexcept;
    CircuitBreaker& operator=(CircuitBreaker&& other) noexcept;
    ~CircuitBreaker();
    /// \endcond

private:
    struct Impl;
    explicit CircuitBreaker(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep::api
