// SPDX-License-Identifier: GPL-3.0-or-later
// "Can this happen?". Questions and answers are text, so that a thread or a web worker can search.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "catalog/catalog.h"

namespace lockstep::session {

struct ReachQuestion {
    std::string header;      // the script to start from
    std::string expression;  // if empty, the target is the header's own `given` state
};

struct ReachAnswer {
    enum class Verdict : std::uint8_t { yes, no, notFound };
    Verdict verdict = Verdict::notFound;
    std::string title;
    std::string explanation;  // the run's length, the invariant, or the limits searched
    std::string script = {};  // of the run
};

// `progress` gets a line of text several times a second, and returns false to cancel.
ReachAnswer answerReach(const ReachQuestion& question, const Catalog& catalog,
                        const std::function<bool(const std::string&)>& progress);

}  // namespace lockstep::session
