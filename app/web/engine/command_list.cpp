// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/engine/command_list.h"

#include <algorithm>
#include <string_view>

#include "session/commands/commands.h"
#include "web/messages/commands.h"

namespace lockstep::web {

namespace {

using session::CommandSpec;

struct BrowserCommand {
    std::string_view after;
    CommandSpec spec;
};

// The desktop has no use for these.
constexpr BrowserCommand browserCommands[] = {
    {"home", {"exitPlatform", "Save and exit"}},
    {"panels", {"enlarge", "Enlarge the diagram", "", 0, "zoom full screen"}},
    {"menu", {"items", "Choose a node or message", "", 0, "select list"}},
    {"beliefs", {"glossary", "Glossary", "", 0, "terms"}},
    {"handIn", {"progress", "Export or import progress…", "", CommandSpec::startsGroup}},
    {"present", {"teach", "Teaching materials", "", 0, "lectures polls"}},
    {"addStop", {"downloadLecture", "Download as a lecture", "", 0, "markdown slides"}},
};

// These do something slightly different in a browser.
constexpr CommandSpec browserLabels[] = {
    {"open", "Open a file…"},
    {"saveAs", "Download the run", "", 0, "save as"},
    {"export", "Save as image or slides…"},
    {"exportProgress", "Export progress"},
};

// Users expect these to reload the page, manage tabs, and so on.
constexpr std::string_view browserKeys[] = {
    "F5", "Alt+Home", "Ctrl+G", "Ctrl+L", "Ctrl+R", "Ctrl+Shift+C", "Ctrl+Shift+P", "Ctrl+Shift+T"};

msg::CommandInfo commandMessage(CommandSpec spec, const session::CommandSection& section) {
    for (const CommandSpec& other : browserLabels) {
        if (std::string_view(other.id) != spec.id) continue;
        spec.label = other.label;
        if (*other.synonyms != '\0') spec.synonyms = other.synonyms;
    }
    std::vector<msg::Item> keys;
    for (const std::string& key : spec.keyList()) {
        if (std::count(std::begin(browserKeys), std::end(browserKeys), key) == 0)
            keys.push_back({key, session::keyLabel(key)});
    }
    return {.id = spec.id,
            .label = spec.label,
            .button = spec.buttonLabel(),
            .menu = section.menu,
            .submenu = section.submenu ? section.submenu : "",
            .synonyms = spec.synonyms,
            .keys = std::move(keys),
            .startsGroup = spec.has(CommandSpec::startsGroup),
            .worksInSetUp = !spec.has(CommandSpec::needsRun) || spec.has(CommandSpec::worksInSetUp),
            .hasAction = spec.action != nullptr};
}

msg::CommandTable commandTableMessage() {
    msg::CommandTable table;
    for (const session::CommandSection& section : session::commandSections()) {
        for (const CommandSpec& spec : section.commands) {
            table.commands.push_back(commandMessage(spec, section));
            for (const BrowserCommand& added : browserCommands)
                if (added.after == spec.id)
                    table.commands.push_back(commandMessage(added.spec, section));
        }
    }
    for (const char* id : session::exportCommands()) {
        table.exportIds.emplace_back(id);
        for (const BrowserCommand& added : browserCommands)
            if (added.after == id) table.exportIds.emplace_back(added.spec.id);
    }
    return table;
}

}  // namespace

void addCommandQueries(Queries& queries) {
    queries.on<request::CommandTable>([] { return commandTableMessage(); });
    queries.on<request::ScoreCommands>([](const auto& request) {
        std::vector<int> scores;
        scores.reserve(request.entries.size());
        for (const msg::SearchedCommand& entry : request.entries)
            scores.push_back(session::commandScore(request.text, entry.label, entry.context));
        return scores;
    });
}

}  // namespace lockstep::web
