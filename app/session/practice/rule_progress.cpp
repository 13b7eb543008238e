// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/practice/rule_progress.h"

#include <sstream>

namespace lockstep::session {

namespace {

std::string savedRuleKey(const exercises::Role& role, const exercises::Rule& rule) {
    return practice::keyOf(role) + '/' + rule.id;
}

}  // namespace

RuleProgress::RuleProgress(const std::filesystem::path& folder, const io::SavedFiles& files)
    : file_(folder / "node-rules.txt") {
    add(files.read(file_));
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

std::string RuleProgress::save(io::SavedFiles& files) const {
    const auto merge = [own = *this](const auto&, const auto&, const std::string& theirs) {
        RuleProgress both = own;
        both.add(theirs);
        return both.toText();
    };
    const auto failure = files.write(file_, toText(), merge);
    return failure ? failure->message() : "";
}

}  // namespace lockstep::session
