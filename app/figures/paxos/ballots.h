// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "figures/kit/sequence_reader.h"

namespace lockstep::figures::paxos {

// Colors messages by ballot, and shows what each server promises, accepts and learns.
SequenceStyle sequenceStyle();

}  // namespace lockstep::figures::paxos
