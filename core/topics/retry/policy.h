// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <optional>

#include "kernel/flaw.h"
#include "kernel/random.h"

// By what clients go: how long they wait, and whether they may try again.
namespace lockstep::retry {

enum class Backoff : std::uint8_t { constant, linear, exponential };
enum class Jitter : std::uint8_t { none, full, equal, decorrelated, fifth };

// Effect and key in one transaction, or in two.
enum class KeyStore : std::uint8_t { together, apart };
// Before the effect, between effect and key, or after both.
enum class CrashAt : std::uint8_t { none, before, between, after };

struct Settings {
    // When a client tries again.
    Backoff backoff = Backoff::exponential;
    Duration base{100'000};
    std::int64_t factor = 2'000'000;  // millionths
    Duration cap{30'000'000};
    Jitter jitter = Jitter::none;
    std::uint32_t attempts = 4;  // the first counts
    std::optional<Duration> deadline;
    std::optional<Duration> hedge;

    // Whether it may: a budget in parts per million of the calls, with so
    // many tokens to begin with; gRPC's throttle with so many tokens.
    std::optional<std::uint32_t> budget;
    std::uint32_t burst = 10;
    std::optional<std::uint32_t> throttle;
    std::int64_t tokenRatio = 100'000;  // millionths

    std::uint32_t clients = 1;
    std::uint32_t layers = 1;

    // Who calls, and what answers.
    std::optional<std::int64_t> arrivals;  // millionths of a call a second
    std::optional<Duration> service;
    std::optional<Duration> timeout;
    std::optional<std::uint32_t> queue;
    std::uint32_t errors = 0;       // parts per million of the attempts
    std::uint32_t permanent = 0;    // parts per million of the errors
    std::uint32_t lostReplies = 0;  // parts per million of what was done
    bool keys = false;              // each call has an idempotency key
    // What the dependency asks for with an error: so long a rest, or in so many
    // cases (parts per million) no retry at all.
    std::optional<Duration> rest;
    std::uint32_t forbidden = 0;
    // How the dependency keeps the keys that it has seen.
    KeyStore keyStore = KeyStore::together;
    std::optional<Duration> keyExpiry;
    CrashAt crashAt = CrashAt::none;  // at the next attempt
    bool keyRequired = false;

    bool operator==(const Settings&) const = default;
};

// The rules that can be broken on purpose, in the order of the flaw table.
enum class Flaw : std::uint8_t { allErrors, noJitter, noCap };

// The time before the n-th retry, from 1, without chance: what is drawn from.
Duration plainDelay(const Settings& settings, std::uint32_t retry,
                    FlawSet flaws);

// The time before the n-th retry. `previous` is the delay before, or the base:
// decorrelated jitter goes by it.
Duration delayBefore(const Settings& settings, std::uint32_t retry,
                     Duration previous, FlawSet flaws, Random& random);

// What limits the retries of all clients together, in millionths of a token.
struct Allowance {
    std::int64_t budget = 0;
    std::int64_t throttle = 0;

    bool operator==(const Allowance&) const = default;
};

inline constexpr std::int64_t token = 1'000'000;

void fill(Allowance& allowance, const Settings& settings);

// A call earns the budget's part of a token, so that retries stay that part
// of the calls; tokens that nobody uses are kept up to the burst.
void earn(Allowance& allowance, const Settings& settings);
// Whether another retry is in the budget, and if so takes its token.
bool spend(Allowance& allowance, const Settings& settings);

// gRPC (proposal A6): a failure costs a token, a success earns the ratio, and
// nobody retries while no more than half of the tokens are left. An error that
// is not worth a retry is for the caller to mend, and changes nothing.
void noteAnswer(Allowance& allowance, const Settings& settings, bool failed);
bool throttled(const Allowance& allowance, const Settings& settings);

}  // namespace lockstep::retry
