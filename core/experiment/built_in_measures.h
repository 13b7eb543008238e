// SPDX-License-Identifier: GPL-3.0-or-later
// Each topic's measures, from core/topics/TOPIC/measures.csv. They
// are not YAML, because the library has them too and links no YAML parser.
#pragma once

#include "experiment/measure.h"

namespace lockstep::experiment {

// The most telling first. The reference is valid on the calling thread.
const std::vector<Measure>& builtInMeasures(const TopicInfo& topic);

}  // namespace lockstep::experiment
