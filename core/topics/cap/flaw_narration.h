// SPDX-License-Identifier: GPL-3.0-or-later
// Narrates the client's decisions that a flaw can change.
#pragma once

#include "cap/outbox.h"

namespace lockstep::cap {

void sayResponses(const World& world, const Client& client, Outbox& out);
void sayAcknowledgments(const World& world, const Client& client, Outbox& out);
void sayWriteByClock(const World& world, const Client& client, Symbol key,
                     Symbol value, Outbox& out);
// A read is about to return without a write-back.
void sayIfWriteBackSkipped(const World& world, const Client& client,
                           Outbox& out);

}  // namespace lockstep::cap
