// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::api {

// "decay has no effect with this policy; use BalancingPolicy::peakEwma"
inline std::string noEffect(std::string_view option, std::string_view reason) {
    return std::string(option) + " has no effect " + std::string(reason);
}

template <class Servers>
bool hasUnequalWeights(const Servers& servers) {
    return std::any_of(servers.begin(), servers.end(), [&](const auto& server) {
        return server.weight != servers.front().weight;
    });
}

// Lists the options that have no effect, in a struct that must outlive it. An
// option counts as set if it differs from its default.
template <class Options>
class IgnoredOptions {
public:
    explicit IgnoredOptions(const Options& options) : options_(options) {}

    // Warns if the option is set. Only its first reason is kept.
    template <class Type>
    void add(const char* name, Type Options::*option, std::string_view reason) {
        if (options_.*option != defaults_.*option) add(name, reason);
    }
    void add(const char* name, std::string_view reason) {
        for (const std::string& line : lines_)
            if (line.starts_with(noEffect(name, ""))) return;
        lines_.push_back(noEffect(name, reason));
    }

    const std::vector<std::string>& lines() const { return lines_; }

private:
    const Options& options_;
    Options defaults_{};
    std::vector<std::string> lines_;
};

}  // namespace lockstep::api
