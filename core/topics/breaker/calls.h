// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "breaker/world.h"
#include "kernel/function_ref.h"

// What becomes of a call: it is let through or not, takes its time and ends.
namespace lockstep::breaker {

// Does something with a breaker, and notes for the claims what came of it.
void change(World& world, std::size_t guard, const Playing& playing,
            FunctionRef<void(Breaker&, const Circumstances&)> how);

// Whose turn it is, where nobody is named: hosts are called in turn.
ServerId nextHost(const World& world);

// A call that ends at once, if it passes.
void callAtOnce(World& world, std::uint32_t caller, ServerId host, bool fails,
                bool slow, const Playing& playing);
// One that takes its time, if it passes.
void startCall(World& world, std::uint32_t caller, ServerId host,
               const Playing& playing);

// Sends the call that has just passed, and returns the timer for its end.
Timer sendCall(World& world, std::uint32_t caller, ServerId host,
               const Playing& playing);
// Lets a new call through or rejects it, whatever the only breaker's state.
void forceCall(World& world, bool passes, const Playing& playing);

// Records a result that counts as a probe, for the invariants.
void noteProbe(Guard& guard, const Outcome& outcome, const Rules& rules,
               bool late);

// Ends a call that is under way.
void finish(World& world, CallNumber number, bool fails, bool abandoned,
            const Playing& playing);

// The threads that would wait now if there were no breaker.
std::uint32_t threadsWithoutBreaker(const World& world);

// Picks the sentence that refers to a host the way the diagram does: "the
// dependency" by default, "Inventory" if it has a label, or else "host b".
Sentence aboutHost(const World& world, ServerId host, Sentence byDefault,
                   Sentence labeled, Sentence named);

// Adds a call in progress without asking the breaker, for the starting state.
void placeCall(World& world, std::uint32_t caller, ServerId host);

}  // namespace lockstep::breaker
