// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockstep/circuit_breaker.h"
#include "api/caller_clock.h"
#include "api/ignored_options.h"
#include "api/open_tickets.h"
#include "api/validation.h"
#include "breaker/breaker.h"

namespace lockstep::api {
namespace {

breaker::Rules rulesFor(const CircuitBreakerOptions& options) {
    breaker::Rules rules;
    rules.trip = static_cast<breaker::Trip>(options.trip);
    rules.amount = options.failures;
    if (options.trip == TripRule::countWindow)
        rules.amount = options.windowSize;
    if (options.trip == TripRule::timeWindow)
        rules.amount = options.windowDuration.count();
    rules.minimumCalls = options.minimumCalls;
    rules.failureRate = toMillionths(options.failureRate);
    rules.slowRate = toMillionths(options.slowRate);
    rules.slowCall = options.slowCall;
    rules.wait = options.wait;
    rules.waitJitter =
        static_cast<std::uint32_t>(toMillionths(options.waitJitter));
    rules.probes = options.probes;
    rules.halfOpenWait = options.probeTimeout;
    return rules;
}

std::vector<std::string> unusedBy(const CircuitBreakerOptions& options) {
    using Options = CircuitBreakerOptions;
    IgnoredOptions ignored(options);
    if (options.trip == TripRule::consecutive) {
        const char* reason =
            "with TripRule::consecutive; set trip to countWindow or timeWindow";
        ignored.add("minimumCalls", &Options::minimumCalls, reason);
        ignored.add("failureRate", &Options::failureRate, reason);
        ignored.add("slowRate", &Options::slowRate, reason);
        ignored.add("slowCall", &Options::slowCall, reason);
    } else {
        ignored.add("failures", &Options::failures,
                    "with this trip rule; use TripRule::consecutive");
    }
    if (options.trip != TripRule::countWindow)
        ignored.add("windowSize", &Options::windowSize,
                    "with this trip rule; use TripRule::countWindow");
    else if (options.minimumCalls >
             std::max(options.windowSize, options.probes))
        ignored.add("minimumCalls", &Options::minimumCalls,
                    "above windowSize; lower it, or raise windowSize");
    if (options.trip != TripRule::timeWindow)
        ignored.add("windowDuration", &Options::windowDuration,
                    "with this trip rule; use TripRule::timeWindow");
    return ignored.lines();
}

}  // namespace

struct CircuitBreaker::Impl {
    CircuitBreakerOptions options;
    OpenTickets permits;
    breaker::Rules rules;
    breaker::Breaker machine;
    Random random;
    CallerClock clock;
    std::uint64_t nextOrder = 0;
    Playing silent;

    breaker::Circumstances at(Time time) {
        return {rules, {}, time, nextOrder, silent, &random};
    }

    // There are no timers here, so an expired probe timeout fires late, but
    // takes effect from when it was due.
    breaker::Circumstances advanceTo(Timestamp timestamp) {
        const Time now = clock.advanceTo(timestamp);
        if (machine.state == breaker::State::halfOpen && rules.halfOpenWait) {
            const Time due = machine.halfOpenAt + *rules.halfOpenWait;
            if (due <= now) breaker::reopen(machine, at(due));
        }
        return at(now);
    }
};

CircuitBreaker::CircuitBreaker(std::unique_ptr<Impl> impl)
    : impl_(std::move(impl)) {}
CircuitBreaker::CircuitBreaker(CircuitBreaker&& other) noexcept = default;
CircuitBreaker& CircuitBreaker::operator=(CircuitBreaker&& other) noexcept =
    default;
CircuitBreaker::~CircuitBreaker() = default;

Result<CircuitBreaker> CircuitBreaker::create(
    const CircuitBreakerOptions& options) {
    Validator check;
    check.enumerator("trip", options.trip, TripRule::timeWindow);
    check.range("failures", options.failures, 1, 1e6);
    check.range("windowSize", options.windowSize, 1, 1e6);
    check.range("windowDuration", options.windowDuration, Duration(1), oneDay);
    check.range("minimumCalls", options.minimumCalls, 1, 1e6);
    check.range("failureRate", options.failureRate, 0.0001, 1);
    check.range("slowRate", options.slowRate, 0.0001, 1);
    check.range("slowCall", options.slowCall, {}, oneDay);
    check.range("wait", options.wait, {}, oneDay);
    check.range("waitJitter", options.waitJitter, 0, 1);
    check.range("probes", options.probes, 1, 1e6);
    if (options.probeTimeout)
        check.range("probeTimeout", *options.probeTimeout, Duration(1), oneDay);
    check.refuse(unusedBy(options));
    if (check.failed()) return check.error();

    auto impl = std::make_unique<Impl>();
    impl->options = options;
    impl->rules = rulesFor(options);
    impl->random = Random(options.seed);
    return CircuitBreaker(std::move(impl));
}

std::optional<CircuitBreaker::Permit> CircuitBreaker::tryAcquire(
    Timestamp now) {
    const auto context = impl_->advanceTo(now);
    if (!breaker::letsThrough(impl_->machine, 0, context)) return std::nullopt;
    Permit permit;
    permit.period_ = impl_->machine.period;
    permit.started_ = context.now;
    permit.issuer_ = impl_.get();
    permit.ticket_ = impl_->permits.open();
    return permit;
}

void CircuitBreaker::record(const Permit& permit, CallOutcome outcome,
                            Timestamp now) {
    const auto context = impl_->advanceTo(now);
    if (permit.issuer_ != impl_.get() || !impl_->permits.close(permit.ticket_))
        return;
    if (outcome == CallOutcome::ignored) {
        breaker::ignoreError(impl_->machine, permit.period_, context);
        return;
    }
    const bool isSlow = context.now - permit.started_ > impl_->rules.slowCall;
    breaker::record(impl_->machine,
                    {context.now, outcome == CallOutcome::failure, isSlow},
                    permit.period_, context);
}

BreakerState CircuitBreaker::state() const {
    return static_cast<BreakerState>(impl_->machine.state);
}

void CircuitBreaker::reset() {
    breaker::reset(impl_->machine, impl_->at(impl_->clock.now()));
}

std::vector<std::string> CircuitBreaker::warnings() const {
    using Options = CircuitBreakerOptions;
    const Options& options = impl_->options;
    IgnoredOptions ignored(options);
    if (options.wait == Duration()) {
        const char* reason = "while wait is 0; raise wait";
        ignored.add("waitJitter", &Options::waitJitter, reason);
        ignored.add("seed", &Options::seed, reason);
    }
    if (impl_->rules.waitJitter == 0)
        ignored.add("seed", &Options::seed, "without jitter; set waitJitter");
    return ignored.lines();
}

}  // namespace lockstep::api
