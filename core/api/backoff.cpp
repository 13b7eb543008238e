// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockstep/backoff.h"
#include "api/ignored_options.h"
#include "api/validation.h"
#include "retry/policy.h"

namespace lockstep::api {
namespace {

retry::Settings retrySettingsFor(const BackoffOptions& options) {
    retry::Settings settings;
    settings.backoff = static_cast<retry::Backoff>(options.growth);
    settings.base = options.base;
    settings.factor = toMillionths(options.factor);
    settings.cap = options.cap;
    settings.jitter = static_cast<retry::Jitter>(options.jitter);
    return settings;
}

// Why every wait is zero or absent, or null.
const char* whyNoWaits(const BackoffOptions& options) {
    if (options.maxAttempts == 1) return "without retries; raise maxAttempts";
    if (options.base == Duration()) return "while base is 0; raise base";
    if (options.cap == Duration()) return "while cap is 0; raise cap";
    return nullptr;
}

// Why growth and factor do not change the waits, or null.
const char* whyNoGrowth(const BackoffOptions& options) {
    if (const char* reason = whyNoWaits(options)) return reason;
    if (options.maxAttempts == 2) return "with one retry; raise maxAttempts";
    if (options.base >= options.cap)
        return "because the first delay already reaches cap; raise cap";
    return nullptr;
}

std::vector<std::string> unusedBy(const BackoffOptions& options) {
    using Options = BackoffOptions;
    IgnoredOptions ignored(options);
    if (options.jitter == Jitter::decorrelated) {
        const char* reason = "with Jitter::decorrelated; use another jitter";
        ignored.add("growth", &Options::growth, reason);
        ignored.add("factor", &Options::factor, reason);
    }
    if (options.growth != BackoffGrowth::exponential)
        ignored.add("factor", &Options::factor,
                    "with this growth; use BackoffGrowth::exponential");
    if (options.base > options.cap)
        ignored.add("base", &Options::base, "above cap; raise cap");
    return ignored.lines();
}

}  // namespace

Backoff::Backoff(const BackoffOptions& options, std::uint64_t seed)
    : options_(options), randomState_(seed), previous_(options.base) {}

Result<Backoff> Backoff::create(const BackoffOptions& options,
                                std::uint64_t seed) {
    Validator check;
    check.enumerator("growth", options.growth, BackoffGrowth::exponential);
    check.range("base", options.base, {}, oneDay);
    check.range("factor", options.factor, 1, 100);
    check.range("cap", options.cap, {}, oneDay);
    check.enumerator("jitter", options.jitter, Jitter::fifth);
    check.range("maxAttempts", options.maxAttempts, 1, 10'000);
    check.refuse(unusedBy(options));
    if (check.failed()) return check.error();
    return Backoff(options, seed);
}

std::optional<Duration> Backoff::next() {
    if (attempts_ >= options_.maxAttempts) return std::nullopt;
    const retry::Settings settings = retrySettingsFor(options_);
    Random random(randomState_);
    previous_ =
        retry::delayBefore(settings, attempts_++, previous_, {}, random);
    randomState_ = random.state();
    return previous_;
}

void Backoff::reset() {
    attempts_ = 1;
    previous_ = options_.base;
}

std::vector<std::string> Backoff::warnings() const {
    using Options = BackoffOptions;
    IgnoredOptions ignored(options_);
    if (const char* reason = whyNoGrowth(options_)) {
        ignored.add("growth", &Options::growth, reason);
        ignored.add("factor", &Options::factor, reason);
    }
    if (const char* reason = whyNoWaits(options_)) {
        const bool retries = options_.maxAttempts > 1;
        ignored.add("jitter", &Options::jitter, reason);
        if (!retries) ignored.add("base", &Options::base, reason);
        if (!retries || options_.cap > Duration())
            ignored.add("cap", &Options::cap, reason);
    }
    return ignored.lines();
}

}  // namespace lockstep::api
