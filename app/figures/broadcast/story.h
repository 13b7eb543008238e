// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "figures/kit/sequence_reader.h"

namespace lockstep::figures::broadcast {

SequenceStyle sequenceStyle();

}  // namespace lockstep::figures::broadcast
