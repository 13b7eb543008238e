// SPDX-License-Identifier: GPL-3.0-or-later
// Narrates the retry decisions that a flaw can change.
#pragma once

#include "retry/client.h"

namespace lockstep::retry {

// With `isPushback`, the service chose the delay.
void sayBackoff(const World& world, const Call& call, Answer answer,
                Duration delay, bool isPushback, const Playing& playing);
// A hedged call is about to send another attempt.
void sayIfErrorIgnored(const Call& call, Answer answer, const Playing& playing);

}  // namespace lockstep::retry
