// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "clocks/shiviz_stamp.h"
#include "kernel/scenario.h"

// What stands in a log with vector clocks, before any of it is put in order.
namespace lockstep::clocks {

struct LoggedEvent {
    Stamp stamp;
    std::string text;
    int line = 0;
};

struct Execution {
    std::string name;  // may be empty
    std::vector<LoggedEvent> events;
};

// Notes a fault for each line that belongs to no event.
std::vector<Execution> readExecutions(std::string_view text,
                                      std::vector<Fault>& faults);

}  // namespace lockstep::clocks
