// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kernel/scenario.h"

// Load tests as people save them: a table in which two columns are the load and
// the throughput. Others may stand beside them, and a title or remarks above.
namespace lockstep::scale {

bool isLoadTest(std::string_view text);

// A script that gives its measurements to this topic.
std::string scriptOfLoadTest(std::string_view text, std::vector<Fault>& faults);

}  // namespace lockstep::scale
