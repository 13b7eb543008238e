// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

// A spreadsheet evaluates a cell such as =1+1 when it opens a CSV file. A
// leading apostrophe keeps the cell as text (OWASP, "CSV Injection").
namespace lockstep::table {

// Formats text as one CSV field: guarded, and quoted if necessary. Every text
// cell that we write, including headers, goes through this function.
std::string csvField(std::string cell);
// The cells as fields, separated by commas and followed by `lineEnd`.
std::string csvRow(const std::vector<std::string>& cells,
                   std::string_view lineEnd);

// withoutGuard undoes withGuard for any text. Numbers are never guarded.
std::string withGuard(std::string cell);
std::string withoutGuard(std::string cell);

}  // namespace lockstep::table
