// SPDX-License-Identifier: GPL-3.0-or-later
// The calls, results and timeouts that a breaker handled, and the rule that
// decided each one.
#pragma once

#include "breaker/world.h"
#include "exercises/tables.h"

namespace lockstep::exercises::breaker {

namespace core = lockstep::breaker;
using core::State;
using core::Trip;
using namespace tables;

// In the order of the role's rules.
enum class Branch : std::uint8_t {
    passClosed,
    countFailure,
    resetCount,
    tripOnCount,
    rejectOpen,
    firstProbe,
    probesSucceed,
    probeFails,
    nextProbe,
    probeLimit,
    probesPending,
    belowMinimum,
    belowThreshold,
    tripOnRate,
    windowSlides,
    resultsExpire,
    tripOnSlow,
    probeRate,
    lateIgnored,
    lateCounted,
    waitTimer,
    probeTimer,
    manual,
};

// A call that ends at once both arrives and has a result. A timer does neither.
struct Input {
    core::Rules rules;
    FlawSet flaws;
    Time now{};
    core::Call call;
    bool arrives = false;
    bool passes = false;
    bool timesOut = false;
    std::optional<core::Outcome> result;  // if the call reaches the dependency
    std::size_t guard = 0;
    core::Breaker before;
    core::Breaker after;
    std::string flawText;  // what a flaw changed

    bool isTimer() const { return !arrives && !result; }
    bool isLate() const { return !arrives && call.passedIn != before.period; }
};

struct Analysis {
    Branch branch;
    std::string evidence;  // the facts that decide, without the conclusion
};

// Empty, with an error, if the outcome cannot be traced by hand.
std::vector<Input> readInputs(const Request& request, std::string& error);
// Runs the real rules on any breaker. Returns whether a new call passes.
bool replay(const Input& input, core::Breaker& breaker);
// Explains the verdict on a call's arrival, or the state after the whole input.
Analysis analyzeArrival(const Input& input);
Analysis analyze(const Input& input);
std::string reasonFor(const Input& input, const Analysis& analysis);

std::string seconds(Duration duration);
const char* resultText(const core::Outcome& outcome);
std::string tripText(const core::Rules& rules);

const Rule& ruleOf(Branch branch);
Role role();
std::optional<Sheet> buildNode(const Request& request, std::string& error);

}  // namespace lockstep::exercises::breaker
