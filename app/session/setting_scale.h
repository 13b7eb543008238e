// SPDX-License-Identifier: GPL-3.0-or-later
// Maps a numeric setting to a slider. The scale is linear near zero and logarithmic above.
#pragma once

#include <cstdint>

#include "kernel/dial.h"

namespace lockstep::session {

// The unit that the setting is written in, and where its scale turns logarithmic.
double unitOf(const DialInfo& dial);

// Positions go from 0 to 1.
double sliderPosition(const DialInfo& dial, std::int64_t value);
std::int64_t sliderValue(const DialInfo& dial, double position);

// Rounds to two significant digits, within the setting's bounds.
std::int64_t roundSetting(const DialInfo& dial, double value);

}  // namespace lockstep::session
