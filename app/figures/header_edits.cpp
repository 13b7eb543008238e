// SPDX-License-Identifier: GPL-3.0-or-later
#include "figures/header_edits.h"

#include <algorithm>
#include <charconv>

#include "base/message.h"
#include "base/text.h"
#include "kernel/characters.h"
#include "kernel/words.h"

namespace lockstep::figures {
namespace {

std::vector<std::string> nodeNamesIn(const Scenario& scenario) {
    std::vector<std::string> names;
    for (const ScenarioServer& server : scenario.servers)
        names.push_back(server.name);
    return names;
}

// Whether a value is for this node or one of its links, as in "S2 170 ms" and "S1-S2 15 ms".
bool isSettingFor(const Setting& setting, const std::string& node, const Scenario& scenario) {
    std::optional<Fault> ignored;
    const std::vector<Word> tokens = splitWords(setting.value, ignored);
    if (tokens.size() < 2) return false;
    // A list of keys can also start with a node's name.
    const std::string& value = tokens[1].text;
    const bool hasValue = value.find_first_of("0123456789+-") == 0 || tokens.size() == 2;
    if (!hasValue) return false;
    const std::string& scope = tokens[0].text;
    if (scope == node) return true;
    if (scope.find(node) == std::string::npos) return false;
    std::vector<std::string> others = nodeNamesIn(scenario);
    others.insert(others.end(), scenario.spares.begin(), scenario.spares.end());
    return std::any_of(others.begin(), others.end(), [&](const std::string& other) {
        return scope == node + '-' + other || scope == other + '-' + node;
    });
}

std::string listWithout(const std::string& list, const std::string& name) {
    std::vector<std::string> kept;
    for (std::size_t start = 0; start <= list.size();) {
        const std::size_t end = std::min(list.find(',', start), list.size());
        kept.push_back(list.substr(start, end - start));
        start = end + 1;
    }
    std::erase(kept, name);
    return text::join(kept, ",");
}

void eraseEmptyGivens(Scenario& scenario) {
    for (Given& given : scenario.givens)
        std::erase_if(given.settings, [](const Setting& option) { return option.value.empty(); });
    std::erase_if(scenario.givens, [](const Given& given) { return given.settings.empty(); });
}

std::string nameAfter(const std::string& name) {
    const bool endsInLetter =
        name.size() == 1 || (name.size() > 2 && name.find_last_of(" -_") == name.size() - 2);
    const char last = name.empty() ? ' ' : name.back();
    if (endsInLetter && ((last >= 'a' && last < 'z') || (last >= 'A' && last < 'Z')))
        return name.substr(0, name.size() - 1) + static_cast<char>(last + 1);
    const std::size_t digits = name.find_last_not_of("0123456789") + 1;
    std::uint32_t number = 0;
    if (std::from_chars(name.data() + digits, name.data() + name.size(), number).ec != std::errc())
        return {};
    std::string next = std::to_string(number + 1);
    next.insert(0, name.size() - digits - std::min(name.size() - digits, next.size()), '0');
    return name.substr(0, digits) + next;
}

std::string labelError(const std::string& label, const std::vector<std::string>& taken) {
    constexpr std::size_t maxBytes = 40;  // as in a script
    if (label.size() > maxBytes) return "That name is too long.";
    for (std::string_view rest = label; !rest.empty();) {
        const Character next = firstCharacter(rest);
        if (next.length == 0 || isControl(next.code) || nameOfInvisible(next.code))
            return "A name cannot contain invisible characters.";
        rest.remove_prefix(next.length);
    }
    if (std::find(taken.begin(), taken.end(), label) == taken.end()) return {};
    return text::message("The name “{name}” is already in use.", {{"name", label}});
}

}  // namespace

void setGiven(Scenario& scenario, const std::string& node, const std::string& option,
              const std::string& value) {
    Given* line = nullptr;
    bool exists = false;
    for (Given& given : scenario.givens) {
        if (given.server != node) continue;
        line = &given;
        for (Setting& setting : given.settings) {
            if (setting.name != option) continue;
            setting.value = exists ? std::string() : value;
            exists = true;
        }
    }
    if (!line) line = &scenario.givens.emplace_back(Given{node, {}, {}});
    if (!exists) line->settings.push_back({option, value, {}, {}});
    eraseEmptyGivens(scenario);
}

void setSetting(Scenario& scenario, const std::string& name, const std::string& value) {
    const auto isForAll = [&](const Setting& setting) {
        return setting.name == name &&
               std::none_of(scenario.servers.begin(), scenario.servers.end(),
                            [&](const ScenarioServer& server) {
                                return isSettingFor(setting, server.name, scenario);
                            });
    };
    // The line keeps its place, ahead of those for single nodes.
    auto& settings = scenario.dials;
    const auto place = std::find_if(settings.begin(), settings.end(),
                                    [&](const Setting& setting) { return setting.name == name; }) -
                       settings.begin();
    std::erase_if(settings, isForAll);
    if (!value.empty()) settings.insert(settings.begin() + place, {name, value, {}, {}});
}

std::string nextName(const std::vector<std::string>& names) {
    std::string name = names.empty() ? "S1" : names.back();
    while (std::find(names.begin(), names.end(), name) != names.end()) {
        name = nameAfter(name);
        if (name.empty()) name = 'S' + std::to_string(names.size() + 1);
    }
    return name;
}

void addNode(Scenario& scenario) {
    std::vector<std::string> taken = nodeNamesIn(scenario);
    std::string name = nextName(taken);
    const auto isLabel = [&](const auto& entry) { return entry.second == name; };
    while (std::any_of(scenario.labels.begin(), scenario.labels.end(), isLabel)) {
        taken.push_back(name);
        name = nextName(taken);
    }
    scenario.servers.push_back({name});
    scenario.derivedServers = false;
}

void removeNode(Scenario& scenario, const std::string& name) {
    std::erase_if(scenario.dials,
                  [&](const Setting& setting) { return isSettingFor(setting, name, scenario); });
    for (Given& given : scenario.givens) {
        for (Setting& option : given.settings) {
            const bool isGone = given.server == name || option.name.ends_with('.' + name);
            option.value = isGone ? std::string() : listWithout(option.value, name);
        }
    }
    eraseEmptyGivens(scenario);
    scenario.labels.erase(name);
    scenario.derivedServers = false;
    // `name` may refer to the server that is being erased.
    std::erase_if(scenario.servers,
                  [gone = name](const ScenarioServer& server) { return server.name == gone; });
}

Form renameForm(const Scenario& scenario, const std::string& name) {
    auto labels = scenario.labels;
    for (const std::string& node : nodeNamesIn(scenario))
        labels.emplace(node, node);
    for (const std::string& node : scenario.spares)
        labels.emplace(node, node);
    const std::string current = labels.emplace(name, name).first->second;
    std::vector<std::string> taken;
    for (const auto& entry : labels)
        if (entry.first != name) taken.push_back(entry.second);

    Form form{text::message("Rename {name}", {{"name", current}}),
              {{"Name", FormField::Kind::text, current}}};
    form.style = Form::Style::inPlace;
    form.submit = [name, current, taken](const FormValues& values, std::size_t) -> Edit {
        const std::string label = values[0].empty() ? name : values[0];
        if (label == current) return {};
        if (std::string error = labelError(label, taken); !error.empty())
            return rejected(std::move(error));
        return {{}, [name, label](Scenario& header) {
                    header.labels.erase(name);
                    if (label != name) header.labels[name] = label;
                }};
    };
    return form;
}

}  // namespace lockstep::figures
