// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of a presentation, with their labels and keys.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lockstep::session {

struct Presentation;

enum class FrontEnd { desktop, browser };

struct PresentationKey {
    enum Flag : unsigned { repeats = 1, worksInSetUp = 2, desktopOnly = 4, browserOnly = 8 };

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

// In the browser, any clicker must work and none may end the lecture. So the arrow keys and Space
// change slides there while `isOnSlide`, and neither Esc nor F5 exits.
std::vector<PresentationKeyGroup> presentationKeys(FrontEnd frontEnd, bool isOnSlide = true);
// What the digits and Enter do, for the list of keys.
PresentationKeyGroup numberKeys();

std::string openingHint(const Presentation& shown, FrontEnd frontEnd);

}  // namespace lockstep::session
