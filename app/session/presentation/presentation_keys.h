// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of a presentation, with their labels and keys.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lockstep::session {

struct Presentation;

enum class FrontEnd { desktop, browser };

enum class PresentationMode { slide, whatIf, liveRun };

struct PresentationKey {
    enum Flag : unsigned {
        repeats = 1,
        worksInSetUp = 2,
        desktopOnly = 4,
        browserOnly = 8,
        inMenu = 16,
    };

    std::string id;
    std::string label;              // empty if the list of keys leaves it out
    std::vector<std::string> keys;  // such as "Ctrl+Home"
    unsigned flags = 0;
    int digit = -1;  // of the command "digit", or the number of the server whose menu opens

    bool has(Flag flag) const { return (flags & flag) != 0; }
};

struct PresentationKeyGroup {
    std::string title;
    std::vector<PresentationKey> commands;
};

// The mode changes only the labels. In the browser, neither Esc nor F5 exits.
std::vector<PresentationKeyGroup> presentationKeys(FrontEnd frontEnd,
                                                   PresentationMode mode = PresentationMode::slide);
// Its id is empty if the front end has no such command.
PresentationKey presentationKey(std::string_view id, FrontEnd frontEnd,
                                PresentationMode mode = PresentationMode::slide);
// For a key that goes forward or back, such as "PgDown", returns "forward" or "back". Enter and
// Backspace first serve a number that is being typed, and return "enter" and "erase". The result is
// empty for any other key.
std::string_view clickerCommand(std::string_view key);
// What the digits and Enter do, for the list of keys.
PresentationKeyGroup numberKeys();

// The few keys to know before presenting.
PresentationKeyGroup essentialPresentationKeys(FrontEnd frontEnd,
                                               PresentationMode mode = PresentationMode::slide);

std::string whatIfHint();
std::string openingHint(const Presentation& shown, FrontEnd frontEnd);

}  // namespace lockstep::session
