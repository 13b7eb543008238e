// SPDX-License-Identifier: GPL-3.0-or-later
// Splits a roster's text into records, with the separator that its header fits.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "grading/roster_layout.h"
#include "table/records.h"

namespace lockstep::grading {

struct RosterTable {
    table::Form form;
    std::vector<table::Record> records = {};
    RosterLayout layout = {};
    std::optional<table::TableFault> error = {};
};

RosterTable readRosterTable(std::string_view text, std::size_t maxRecords);

}  // namespace lockstep::grading
