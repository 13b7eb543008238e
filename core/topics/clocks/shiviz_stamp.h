// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// Finds the process and its vector clock in one line of a ShiViz log.
namespace lockstep::clocks {

struct Stamp {
    std::string process;
    std::vector<std::pair<std::string, std::uint32_t>> entries;
    // The rest of the line, on either side of the process and its clock.
    std::string before;
    std::string after;
    bool isApart = false;  // the process is on the line above

    std::uint32_t own() const;
};

std::optional<Stamp> stampIn(std::string_view line, std::string_view above);

// A line that has the form `process {…}` but is not a valid stamp.
struct BrokenStamp {
    std::string process;
    bool lacksOwnEntry = false;  // the clock itself is well formed
    bool namesProcess = false;   // without this, it may be a JSON payload
};

std::optional<BrokenStamp> brokenStampIn(
    std::string_view line, const std::set<std::string, std::less<>>& processes);

std::string_view trimmed(std::string_view text);
bool isPartOfWord(char c);

}  // namespace lockstep::clocks
