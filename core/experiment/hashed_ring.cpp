// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/hashed_ring.h"

#include <algorithm>
#include <utility>

#include "kernel/words.h"
#include "script/text.h"

namespace lockstep::experiment {
namespace {

std::vector<Word> wordsOfLine(std::string_view line) {
    std::optional<Fault> ignored;  // the script's reader reports it
    return splitWords(line, ignored);
}

// A line that only places something becomes empty.
std::string withoutPositions(std::string_view line) {
    const std::vector<Word> words = wordsOfLine(line);
    if (words.size() < 2) return std::string(line);
    const Word& verb = words[0];
    if (verb.is("given") || verb.is("move") ||
        (verb.is("key-positions") && !words[1].is("none")))
        return {};
    if ((verb.is("add") || verb.is("add-at")) && words.size() > 2)
        return "add " + std::string(words[1].raw);
    return std::string(line);
}

void hashIfHandPlaced(Workload& workload) {
    if (!isHandPlacedRing(workload)) return;
    Workload hashed;
    std::uint64_t keys = minHashedKeys;
    for (const std::string_view line : script::linesOf(workload.script)) {
        const std::vector<Word> words = wordsOfLine(line);
        const std::string keyword = words.size() < 2 ? "" : words[0].text;
        const std::string kept = withoutPositions(line);
        const bool isReplaced = keyword == "topic" || keyword == "seeded" ||
                                (keyword == "hash" && words[1].is("number"));
        if (keyword == "keys") {
            keys = std::max<std::uint64_t>(
                keys, script::wholeNumber(words[1].text).value_or(0));
        } else if (!isReplaced && !kept.empty()) {
            hashed.script += kept + '\n';
        }
    }
    for (ScheduledAction action : workload.actions) {
        action.line = withoutPositions(action.line);
        if (!action.line.empty()) hashed.actions.push_back(action);
    }
    hashed.script.insert(
        0, "topic ring\nseeded on\nkeys " + std::to_string(keys) + '\n');
    workload = std::move(hashed);
}

}  // namespace

bool isHashRing(const Workload& workload) {
    for (const std::string_view line : script::linesOf(workload.script)) {
        const std::vector<Word> words = wordsOfLine(line);
        if (words.size() > 1 && words[0].is("topic"))
            return words[1].text == "ring";
    }
    return false;
}

bool isHandPlacedRing(const Workload& workload) {
    const auto places = [](std::string_view line) {
        return withoutPositions(line) != line;
    };
    return isHashRing(workload) &&
           (std::ranges::any_of(script::linesOf(workload.script), places) ||
            std::ranges::any_of(workload.actions, places,
                                &ScheduledAction::line));
}

bool hasHandPlacedRing(const Experiment& comparison) {
    const auto hasOwn = [](const Lane& lane) {
        return lane.workload && isHandPlacedRing(*lane.workload);
    };
    return isHandPlacedRing(comparison.workload) ||
           std::ranges::any_of(comparison.lanes, hasOwn) ||
           std::ranges::any_of(comparison.sweep.extraSeries, hasOwn);
}

void hashHandPlacedRings(Experiment& comparison) {
    hashIfHandPlaced(comparison.workload);
    for (auto* lanes : {&comparison.lanes, &comparison.sweep.extraSeries})
        for (Lane& lane : *lanes)
            if (lane.workload) hashIfHandPlaced(*lane.workload);
}

}  // namespace lockstep::experiment
