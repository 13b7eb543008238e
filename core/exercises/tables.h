// SPDX-License-Identifier: GPL-3.0-or-later
// Helpers for sheets that are tables, and for rounds that are short scripts.
#pragma once

#include <string_view>

#include "exercises/registry.h"

namespace lockstep::exercises::tables {

// Adds a blank to the last column. The row is created when it is first named.
Item& addBlank(Sheet& sheet, std::string_view row, std::string_view id,
               std::string_view label, std::string_view answer);
void addGiven(Sheet& sheet, std::string_view row, std::string_view value);

using Fields = std::vector<NodeView::Field>;
NodeView::Field& addField(Fields& fields, std::string_view name,
                          std::string_view value = {});
// Adds a decision about the last field of the node's state or reply. `options`
// is a list such as "pass=Let it through|reject=Reject it", without duplicates
// in the result.
Item& addDecision(Sheet& sheet, std::size_t row, std::string_view id,
                  std::string_view options, std::string_view answer,
                  std::string_view reason);

// Uniform from `low` to `high`, inclusive.
int between(Random& random, int low, int high);
std::string repeat(std::string_view lines, int count);

}  // namespace lockstep::exercises::tables
