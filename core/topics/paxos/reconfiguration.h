// SPDX-License-Identifier: GPL-3.0-or-later
// Reconfiguration as at the end of §3: the state after command i determines the
// acceptors of slot i + α. A command such as A3+A4+A5 names the new members.
// Every configuration has the same size, so the quorum sizes never change, and
// only a leader needs to know who the members are.
#pragma once

#include "paxos/world.h"

namespace lockstep::paxos {

// The members that a command names. Empty for an ordinary command.
ServerSet configurationIn(const World& world, Symbol command);

// The members of a slot according to the commands that `known` has executed.
// This is only a guess for a slot beyond known.executed + α.
ServerSet membersOf(const World& world, const Learner& known, Slot slot);
// The true members of a slot. Empty if they are not determined yet.
ServerSet membersOf(const World& world, Slot slot);

// The last slot that a promise has reported or the proposer has learned.
Slot lastUsedSlot(const Proposer& proposer);
// The promises that count toward completing phase 1.
int countedPromises(const World& world, const Proposer& proposer);

// Sends it to every acceptor that the proposer knows it may need.
void sendPrepare(const Proposer& proposer, const Prepare& request, Outbox& out);

// The rest requires α > 0.
// Proposes in as many slots as the window and the promises allow.
void advanceWindow(Proposer& proposer, Outbox& out);
// Continues after recording an acceptor's promise.
void countMember(Proposer& proposer, ServerId acceptor, Outbox& out);
// Continues after learning a slot.
void slideWindow(Proposer& proposer, Slot executedBefore, Outbox& out);

}  // namespace lockstep::paxos
