// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <vector>

#include "kernel/event.h"

namespace lockstep {

// A claim that holds in every state, in plain English.
struct InvariantSpec {
    const char* id;      // "election-safety"
    const char* title;   // "Election safety"
    const char* claim;   // "At most one leader is elected in a term."
    const char* source;  // "Raft, Figure 3"
};

// A claim that does not hold, and how it is broken.
struct Violation {
    int invariant = 0;
    Event explanation;
};

// Collects what a check finds. The explorer asks for the bits only.
class Verdicts {
public:
    explicit Verdicts(std::vector<Violation>* explanations = nullptr)
        : explanations_(explanations) {}

    template <class... Fields>
    void broken(int invariant, Sentence sentence, const Fields&... fields) {
        broken(
            invariant,
            Event{&kind, sentence, {Field(fields)...}, ServerId{}, false, 0});
    }

    // What another check has found, as one of these claims.
    void broken(int invariant, const Event& explanation) {
        const std::uint32_t bit = 1U << invariant;
        if (explanations_ && (broken_ & bit) == 0) {
            explanations_->push_back({invariant, explanation});
        }
        broken_ |= bit;
    }

    std::uint32_t brokenBits() const { return broken_; }

    static constexpr EventKind kind{"invariant.broken", Weight::milestone};

private:
    std::vector<Violation>* explanations_;
    std::uint32_t broken_ = 0;
};

}  // namespace lockstep
