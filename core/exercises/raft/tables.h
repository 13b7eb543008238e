// SPDX-License-Identifier: GPL-3.0-or-later
// Raft's exercises that are answered in a table.
#pragma once

#include "exercises/raft/steps.h"

namespace lockstep::exercises::raft {

// A grid whose blanks each have an explanation.
class Table {
public:
    // Adds a column for each index. Sets `error` if there are too many.
    bool setIndexes(Index first, Index last, std::string& error);
    // These add to the last row. A reference lasts until the next call.
    Item& addBlank(std::size_t column, std::string id, std::string label,
                   std::string answer, Explanation explanation);
    Item& addGiven(std::size_t column, std::string value);
    Item& addEntry(Index index, Term term);
    void addLogRow(std::string heading, const Log& log);
    Sheet finish();

    Sheet sheet;
    Index firstIndex = 1;
    Index lastIndex = 0;

private:
    std::vector<Explanation> explanations_;
};

std::optional<Sheet> buildLog(const Request& request, std::string& error);
std::optional<Sheet> buildAppends(const Request& request, std::string& error);
std::optional<Sheet> buildProgress(const Request& request, std::string& error);
std::optional<Sheet> buildCommitted(const Request& request, std::string& error);
std::optional<Sheet> buildVotes(const Request& request, std::string& error);
std::optional<Sheet> buildElectable(const Request& request, std::string& error);
std::optional<Sheet> buildStates(const Request& request, std::string& error);

}  // namespace lockstep::exercises::raft
