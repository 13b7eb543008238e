// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/clocks/process_labels.h"

#include <set>
#include <string_view>

namespace lockstep::figures::clocks {
namespace {

// Thread.toString() gives Thread[NAME,PRIORITY,GROUP].
std::string threadNameIn(const std::string& process) {
    constexpr std::string_view prefix = "Thread[";
    const std::size_t open = process.find(prefix);
    if (open == std::string::npos || !process.ends_with(']')) return process;
    const std::size_t start = open + prefix.size();
    const std::size_t group = process.rfind(',');
    const std::size_t end = group == std::string::npos ? group : process.rfind(',', group - 1);
    return end != std::string::npos && end > start ? process.substr(start, end - start) : process;
}

}  // namespace

std::vector<std::string> processLabels(const Setup& setup) {
    std::vector<std::string> names;
    std::vector<std::string> labels;
    for (const ScenarioServer& server : setup.scenario.servers) {
        names.push_back(setup.label(server.name));
        labels.push_back(threadNameIn(names.back()));
    }
    const std::set<std::string> distinct(labels.begin(), labels.end());
    return distinct.size() == labels.size() ? labels : names;
}

}  // namespace lockstep::figures::clocks
