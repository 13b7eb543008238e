// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/commands/commands.h"

#include <algorithm>
#include <utility>

#include "kernel/unicode.h"

namespace lockstep::session {
namespace {

std::vector<std::string> splitAtSpaces(std::string_view text) {
    std::vector<std::string> words;
    for (std::size_t start = 0; start < text.size();) {
        const std::size_t end = std::min(text.find(' ', start), text.size());
        if (end > start) words.emplace_back(text.substr(start, end - start));
        start = end + 1;
    }
    return words;
}

}  // namespace

std::vector<std::string> CommandSpec::keyList() const { return splitAtSpaces(keys); }

std::string CommandSpec::tooltip() const {
    const std::vector<std::string> all = keyList();
    return all.empty() ? label : label + (" (" + keyLabel(all.front()) + ')');
}

const CommandSpec* findCommand(std::string_view id) {
    for (const CommandSection& section : commandSections()) {
        for (const CommandSpec& command : section.commands)
            if (id == command.id) return &command;
    }
    return nullptr;
}

std::string keyLabel(std::string key) {
    const std::pair<std::string_view, const char*> signs[] = {
        {"Right", "→"}, {"Left", "←"}, {"Return", "Enter"}};
    for (const auto& [name, sign] : signs)
        if (key.ends_with(name)) key.replace(key.size() - name.size(), name.size(), sign);
    return key;
}

int commandScore(std::string_view query, std::string_view label, std::string_view context) {
    const std::string name = ' ' + unicode::caseFolded(label);
    const std::string others = ' ' + unicode::caseFolded(context);
    const std::string wanted = unicode::caseFolded(query);
    int score = name == ' ' + wanted ? 3 : name.starts_with(' ' + wanted) ? 2 : 1;
    for (const std::string& word : splitAtSpaces(wanted)) {
        if (name.find(' ' + word) != std::string::npos) {
            score += 3;
        } else if (others.find(' ' + word) != std::string::npos) {
            score += 1;
        } else if (name.find(word) == std::string::npos) {
            return 0;
        }
    }
    return score;
}

}  // namespace lockstep::session
