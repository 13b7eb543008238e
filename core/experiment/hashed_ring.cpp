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
        (verb.is("key-positions") && !words[1].is("none")) ||
        (verb.is("hash") && words[1].is("number")))
        return {};
    if ((verb.is("add") || verb.is("add-at")) && words.size() > 2)
        return "add " + std::string(words[1].raw);
    return std::string(line);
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

bool hashHandPlacedRing(Workload& workload) {
    if (!isHashRing(workload)) return false;
    Workload hashed;

    bool isHandPlaced = false;
    std::uint64_t keys = minHashedKeys;
    for (const std::string_view line : script::linesOf(workload.script)) {
        const std::vector<Word> words = wordsOfLine(line);
        const std::string keyword = words.size() < 2 ? "" : words[0].text;
        const std::string kept = withoutPositions(line);
        isHandPlaced |= kept != line;
        if (keyword == "keys") {
            keys = std::max<std::uint64_t>(
                keys, script::wholeNumber(words[1].text).value_or(0));
        } else if (keyword != "topic" && keyword != "seeded" && !kept.empty()) {
            hashed.script += kept + '\n';
        }
    }

    for (ScheduledAction action : workload.actions) {
        const std::string kept = withoutPositions(action.line);
        isHandPlaced |= std::exchange(action.line, kept) != kept;
        if (!kept.empty()) hashed.actions.push_back(action);
    }
    if (!isHandPlaced) return false;
    hashed.script.insert(
        0, "topic ring\nseeded on\nkeys " + std::to_string(keys) + '\n');
    workload = std::move(hashed);
    return true;
}

}  // namespace lockstep::experiment
