// SPDX-License-Identifier: GPL-3.0-or-later
// The command table, from which the page builds its menus, buttons, shortcuts and search.
#pragma once

#include "web/messages/text.h"

namespace lockstep::web::msg {

struct CommandInfo {
    std::string id;
    std::string label;
    std::string button;
    std::string menu;
    std::string submenu;
    std::string synonyms;
    std::vector<Item> keys;  // "Ctrl+Right", labeled "Ctrl+→"
    bool startsGroup;
    bool worksInSetUp;
    bool hasAction;  // for Perform
};

struct CommandTable {
    std::vector<CommandInfo> commands;
    std::vector<std::string> exportIds;  // an empty id is a separator
};

struct SearchedCommand {
    std::string label;
    std::string context;
};

}  // namespace lockstep::web::msg

namespace lockstep::web::request {

struct CommandTable : Query<msg::CommandTable> {};
// One score for each entry, which is 0 if it does not match.
struct ScoreCommands : Query<std::vector<int>> {
    std::string text;
    std::vector<msg::SearchedCommand> entries;
};

}  // namespace lockstep::web::request
