// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kernel/topic.h"

namespace lockstep {

// The facts `flaws` and `dial.NAME`. A glob such as `*` does not include them.
void visitSettings(const AnyWorld& world, const TopicInfo& topic,
                   const Glob& glob, const FactSink& sink);

}  // namespace lockstep
