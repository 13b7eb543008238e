// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// Decides which columns of a load test hold the load and the throughput.
namespace lockstep::scale {

// A column that contains numbers.
struct NumericColumn {
    std::size_t index = 0;
    std::string name;  // empty if the table has no header
    bool isConstant = false;
};

struct LoadTestColumns {
    std::size_t load = 0;
    std::size_t throughput = 1;
};

// Whether this is a recognized name for a load, or for any measurement.
bool isLoadName(std::string_view name);
bool isMeasurementName(std::string_view name);

// Chooses by name. Of two columns with unknown names, the load is the first.
// Returns nothing and sets `error` if the names are ambiguous or show that a
// column measures something else.
std::optional<LoadTestColumns> chooseColumns(
    const std::vector<NumericColumn>& columns, std::string& error);

}  // namespace lockstep::scale
