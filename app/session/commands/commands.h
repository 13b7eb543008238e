// SPDX-License-Identifier: GPL-3.0-or-later
// Every command of the application, declared once. Menus, buttons, shortcuts, help and the command
// search read this table, on the desktop and in the browser. A command that needs only the
// simulation has its action and its refusal in its row. A front end binds any other id to its work,
// and leaves out the commands that it does not bind.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::session {

struct Simulation;

struct CommandSpec {
    enum Flag : unsigned {
        needsRun = 1,
        worksInSetUp = 2,    // although it needs a run
        worksOverSheet = 4,  // also while a dialog covers the window
        worksInLesson = 8,   // a lesson ignores the letter keys of other commands
        startsGroup = 16,    // a separator comes before it, or before the submenu that it starts
        isList = 32,         // a submenu that the front end fills whenever it opens
        isUnlisted = 64,     // it has a key, but no menu entry
    };

    const char* id;
    const char* label;
    const char* keys = "";  // Qt's portable names, separated by spaces: "Right . PgDown"
    unsigned flags = 0;
    const char* synonyms = "";     // more words that find it in a search
    const char* button = nullptr;  // a shorter label for its button
    void (*action)(Simulation&) = nullptr;
    // Why it is not possible now, or null. It is asked only if there is a run.
    const char* (*refusal)(const Simulation&) = nullptr;

    bool has(Flag flag) const { return (flags & flag) != 0; }
    std::vector<std::string> keyList() const;
    const char* buttonLabel() const { return button ? button : label; }
    std::string tooltip() const;  // "Step back (←)"
};

// Consecutive entries of a menu, or all entries of one of its submenus.
struct CommandSection {
    const char* menu;
    const char* submenu;  // null for the menu itself
    std::span<const CommandSpec> commands;
};

// In the order of the menu bar.
std::span<const CommandSection> commandSections();
// Null if there is no such command.
const CommandSpec* findCommand(std::string_view id);
// Why a command with an action is not possible now. Null if it is.
const char* refusalOf(const CommandSpec& command, const Simulation& simulation);
// Does its action, or else tells the user its refusal.
void perform(const CommandSpec& command, Simulation& simulation);
// The ids of the entries of the Export button. An empty id is a separator.
std::span<const char* const> exportCommands();

// "Ctrl+→" for "Ctrl+Right".
std::string keyLabel(std::string key);

// How well an entry matches a search, or 0 if a word of the query is missing. Words count for more
// in the label than in `context`, which holds the entry's menu and synonyms.
int commandScore(std::string_view query, std::string_view label, std::string_view context);

}  // namespace lockstep::session
