// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/rule_progress.h"

#include <sstream>

#include "io/atomic_write.h"
#include "io/read_file.h"

namespace lockstep::session {

namespace {

constexpr std::size_t maxRuleFileBytes = std::size_t{1} << 20;

std::string savedRuleKey(const exercises::Role& role, const exercises::Rule& rule) {
    return practice::keyOf(role) + '/' + rule.id;
}

}  // namespace

RuleProgress::RuleProgress(const std::filesystem::path& folder) : file_(folder / "node-rules.txt") {
    add(io::readFile(file_.string(), maxRuleFileBytes).bytes);
}

std::vector<practice::RuleStatus> RuleProgress::statusesOf(const exercises::Role& role) const {
    using practice::RuleStatus;
    std::vector<RuleStatus> statuses;
    for (const exercises::Rule& rule : role.rules) {
        const auto found = results_.find(savedRuleKey(role, rule));
        statuses.push_back(found == results_.end()      ? RuleStatus::unseen
                           : found->second == "correct" ? RuleStatus::correct
                                                        : RuleStatus::missed);
    }
    return statuses;
}

void RuleProgress::record(const exercises::Role& role, std::size_t rule, bool isCorrect) {
    results_[savedRuleKey(role, role.rules[rule])] = isCorrect ? "correct" : "missed";
}

bool RuleProgress::add(std::string_view lines) {
    constexpr std::string_view prefix = "node-rule ";
    const std::size_t known = results_.size();
    std::istringstream stream{std::string(lines)};
    for (std::string line; std::getline(stream, line);) {
        if (!line.starts_with(prefix)) continue;
        std::string key;
        std::string result;
        std::istringstream(line.substr(prefix.size())) >> key >> result;
        if (result == "correct" || result == "missed") results_.emplace(key, result);
    }
    return results_.size() > known;
}

std::string RuleProgress::toText() const {
    std::string lines;
    for (const auto& [key, result] : results_)
        lines += "node-rule " + key + ' ' + result + '\n';
    return lines;
}

std::string RuleProgress::save() const {
    std::error_code ignored;  // writing then fails too
    std::filesystem::create_directories(file_.parent_path(), ignored);
    const auto failure = io::writeFile(file_.string(), toText());
    return failure ? failure->message() : "";
}

}  // namespace lockstep::session
