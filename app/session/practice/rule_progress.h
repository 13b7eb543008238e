// SPDX-License-Identifier: GPL-3.0-or-later
// Which rules of "You are the node" the learner applied correctly the last time. They are saved in
// the progress folder, one per line: "node-rule TOPIC/ROLE/RULE correct".
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "io/saved_files.h"
#include "practice/round.h"

namespace lockstep::session {

class RuleProgress {
public:
    // Lock the folder first if you are going to save.
    explicit RuleProgress(const std::filesystem::path& folder, const io::SavedFiles& files = {});

    std::vector<practice::RuleStatus> statusesOf(const exercises::Role& role) const;
    void record(const exercises::Role& role, std::size_t rule, bool isCorrect);
    // Adds the rules that have no result yet, and ignores all other lines. True if there were any.
    bool add(std::string_view lines);
    std::string toText() const;
    // Returns an error message, which is empty on success.
    std::string save(io::SavedFiles& files) const;

private:
    std::filesystem::path file_;
    std::map<std::string, std::string> results_;
};

}  // namespace lockstep::session
