// SPDX-License-Identifier: GPL-3.0-or-later
// Searches for a run that ends in a state where an expression holds.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "catalog/catalog.h"

namespace lockstep::reach {

struct Limits {
    std::uint64_t seconds = 20;
    std::uint64_t states = UINT64_MAX;  // compared with the target
    std::uint64_t steps = 10'000;       // in one run
    std::uint64_t megabytes = 256;      // for remembering states
    std::uint64_t seed = 1;
};

enum class Verdict : std::uint8_t { yes, no, notFound, invalid };
enum class Stop : std::uint8_t { none, seconds, states, memory, canceled };

struct Result {
    Verdict verdict = Verdict::notFound;
    std::string explanation = {};
    std::string script = {};  // ends by expecting the expression
    std::size_t steps = 0;    // that the search added
    // For `no`. Null if the expression contradicts itself.
    const InvariantSpec* invariant = nullptr;
    Stop stop = Stop::none;  // for `notFound`
    std::uint64_t states = 0;
    double seconds = 0;
};

// Gets a line of text several times a second, and returns false to cancel.
using Progress = std::function<bool(const std::string&)>;

// Starts from the end of a script and runs on the calling thread. Unless time
// runs out, the result is the same on every machine.
Result search(const std::string& startScript, const std::string& expression,
              const Catalog& catalog, const Limits& limits = {},
              const Progress& progress = {});

}  // namespace lockstep::reach
