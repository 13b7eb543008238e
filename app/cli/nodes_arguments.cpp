// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "cli/arguments.h"
#include "cli/console.h"
#include "cli/nodes_command.h"
#include "io/atomic_write.h"
#include "script/beside.h"
#include "script/text.h"
#include "script/words.h"

namespace lockstep::cli {
namespace {

// Each function prints an error and returns false if its option is invalid.
class NodesOptionReader {
public:
    explicit NodesOptionReader(const Arguments& arguments) : arguments_(arguments) {}

    template <class Number>
    bool number(std::string_view option, std::uint64_t least, std::uint64_t most,
                std::optional<Number>& result) const {
        const auto word = arguments_.value(option);
        if (!word) return true;
        const auto read = script::wholeNumber(*word, most);
        if (read && *read >= least) result = static_cast<Number>(*read);
        return result || invalid(option, *word,
                                 text::message("; expected a whole number from {least} to {most}",
                                               {{"least", least}, {"most", most}}));
    }

    // A plain number means seconds.
    bool duration(std::string_view option, std::optional<Duration>& result) const {
        const auto word = arguments_.value(option);
        if (!word) return true;
        result = parseDuration(*word);
        if (!result) result = parseDuration(*word + " s");
        return (result && *result >= std::chrono::milliseconds(1) &&
                *result <= std::chrono::hours(1)) ||
               invalid(option, *word, "; expected a duration from 1ms to 60min, such as 30s");
    }

    bool choice(std::string_view option, const std::string& word,
                const std::vector<std::string>& choices, std::size_t& index) const {
        index = static_cast<std::size_t>(std::find(choices.begin(), choices.end(), word) -
                                         choices.begin());
        return index < choices.size() ||
               invalid(option, word,
                       script::didYouMean(word, choices, "expected " + text::list(choices, "or")));
    }

    bool settings(std::vector<Setting>& result) const {
        for (const std::string& word : arguments_.values("--set")) {
            const auto setting = settingOf("nodes", word);
            if (!setting) return false;
            result.push_back(*setting);
        }
        const auto workload = arguments_.value("--workload");
        if (!workload) {
            return arguments_.has("--script") ||
                   complainOf("nodes", "missing required option --workload W; use " +
                                           text::list(nodes::workloads(), "or"));
        }
        result.push_back({"workload", *workload, {}, {}});
        std::size_t index = 0;
        return choice("--workload", *workload, nodes::workloads(), index);
    }

    bool search(std::optional<Duration> time, std::optional<nodes::SearchOptions>& result) const {
        std::optional<int> runs;
        if (!number("--search", 1, nodes::maxSearchRuns, runs)) return false;
        std::optional<std::string> list = arguments_.value("--faults");
        if (!runs) return !list || complainOf("nodes", "--faults needs --search RUNS; add it");
        result = nodes::SearchOptions{*runs, time.value_or(nodes::defaultSearchRunTime)};
        if (!list) return true;
        result->faults.clear();
        std::replace(list->begin(), list->end(), ',', ' ');
        for (const std::string& word : wordsOf(*list)) {
            std::size_t index = 0;
            if (!choice("--faults", word, nodes::faultNames(), index)) return false;
            result->faults.push_back(static_cast<nodes::FaultType>(index));
        }
        return true;
    }

    bool output() const {
        const auto path = arguments_.value("-o");
        if (!path) return true;
        std::vector<std::string> inputs = arguments_.rest();
        inputs.push_back(arguments_.value("--script").value_or(""));
        for (const std::string& input : inputs) {
            std::error_code ignored;
            if (std::filesystem::equivalent(*path, input, ignored))
                return invalid("-o", *path, "; that is an input file, so choose another name");
        }
        const auto error = io::checkWritable(*path);
        return !error || complainOf("nodes", error->message());
    }

private:
    static bool invalid(std::string_view option, const std::string& word, const std::string& hint) {
        return complainOf(
            "nodes", text::message("invalid value {value} for {option}{hint}",
                                   {{"value", shown(word)}, {"option", option}, {"hint", hint}}));
    }

    const Arguments& arguments_;
};

}  // namespace

std::optional<NodesArguments> NodesArguments::read(const Words& words) {
    const auto arguments = Arguments::read(words, "nodes");
    if (!arguments) return {};
    const NodesOptionReader reader(*arguments);
    NodesArguments result;
    std::optional<Duration> stepLimit;
    const bool isValid = reader.settings(result.settings) &&
                         reader.number("--nodes", 1, nodes::maxNodeCount, result.nodeCount) &&
                         reader.number("--seed", 0, UINT64_MAX, result.seed) &&
                         reader.duration("--time", result.time) &&
                         reader.duration("--step-limit", stepLimit) &&
                         reader.search(result.time, result.search) && reader.output();
    if (!isValid) return {};
    result.program.command = arguments->rest();
    if (stepLimit)
        result.program.stepLimit = std::chrono::ceil<std::chrono::milliseconds>(*stepLimit);
    result.script = arguments->value("--script");
    result.output = arguments->value("-o");
    result.json = arguments->has("--json");
    return result;
}

Scenario NodesArguments::appliedTo(Scenario scenario) const {
    if (nodeCount) scenario.servers = numberedServers(*nodeCount);
    scenario.seed = seed.value_or(scenario.seed);
    for (const Setting& setting : settings)
        scenario = script::withDial(std::move(scenario), setting.name, setting.value);
    return nodes::forOwnProgram(std::move(scenario));
}

}  // namespace lockstep::cli
