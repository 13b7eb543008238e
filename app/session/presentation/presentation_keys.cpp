// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/presentation/presentation_keys.h"

#include <algorithm>
#include <utility>

#include "base/message.h"
#include "session/commands/commands.h"
#include "session/presentation/presentation.h"

namespace lockstep::session {
namespace {

using KeyCommands = std::vector<PresentationKey>;

// A command of the main window, with its usual keys unless a presentation needs others.
PresentationKey sharedCommand(const char* id, unsigned flags = 0,
                              std::vector<std::string> keys = {}) {
    const CommandSpec& spec = *findCommand(id);
    return {id, spec.label, keys.empty() ? spec.keyList() : std::move(keys), flags};
}

KeyCommands clickerKeys(PresentationMode mode) {
    const bool isSlide = mode == PresentationMode::slide;
    const char* backLabel =
        mode == PresentationMode::whatIf ? "Back, then return to the slide" : "Back";
    return {{"forward",
             isSlide ? "Next slide" : "Next",
             {"Right", "Down", "Space", "Return", "PgDown"}},
            {"back",
             isSlide ? "Previous slide" : backLabel,
             {"Left", "Up", "Shift+Space", "Backspace", "PgUp"}}};
}

KeyCommands slideKeys(PresentationMode mode) {
    using enum PresentationKey::Flag;
    KeyCommands commands = clickerKeys(mode);
    commands.insert(commands.end(),
                    {{"first", "Go to start", {"Home"}},
                     {"last", "Go to end", {"End"}},
                     {"slides", "Go to slide…", {"J"}},
                     {"startOver", "Start over and clear the votes", {"Ctrl+Home"}},
                     {"notes", "Presenter view", {"N"}, worksInSetUp},
                     {"copySlide", "Copy slide", {"Ctrl+C"}, inMenu},
                     {"export", "Export slides…", {"Ctrl+E"}, inMenu},
                     {"end", "End presentation", {"Esc", "F5"}, worksInSetUp | desktopOnly},
                     {"escape", "Return to the slide", {"Esc"}, worksInSetUp | browserOnly}});
    return commands;
}

KeyCommands whatIfKeys(PresentationMode mode) {
    using enum PresentationKey::Flag;
    const bool isLive = mode == PresentationMode::liveRun;
    return {{"whatIf", isLive ? "Settings" : "What if?", {"O"}, inMenu},
            sharedCommand("step", repeats | inMenu, {"Shift+Right"}),
            {"stepBack", "Step back", {"Shift+Left", ","}, repeats | inMenu},
            sharedCommand("play", 0, {"R"}),
            {"next", "Next milestone", {"]"}, repeats},
            {"previous", "Previous milestone", {"["}, repeats},
            sharedCommand("faster", inMenu | repeats),
            sharedCommand("slower", inMenu | repeats),
            {"askNext", "Ask the audience to predict", {"Q"}, inMenu},
            {"return", "Return to the slide", {}}};
}

KeyCommands screenToolKeys() {
    using enum PresentationKey::Flag;
    return {
        {"fullScreen", "Full screen on or off", {"F"}, worksInSetUp | browserOnly},
        {"enterFullScreen", "Enter full screen", {"F5", "Shift+F5"}, worksInSetUp | browserOnly},
        {"black", "Black screen on or off", {".", "B"}, worksInSetUp},
        {"freeze", "Freeze the audience's screen", {"I"}, worksInSetUp},
        {"spotlight", "Spotlight (hold)", {"M"}, worksInSetUp},
        {"pen", "Pen (clears on the next slide)", {"D"}, worksInSetUp},
        {"clearPen", "Erase the drawing", {"E"}, worksInSetUp | browserOnly}};
}

KeyCommands actionKeys() {
    using enum PresentationKey::Flag;
    KeyCommands commands{sharedCommand("setUp", worksInSetUp),
                         sharedCommand("undo", repeats | worksInSetUp),
                         sharedCommand("redo", repeats | worksInSetUp),
                         sharedCommand("rename", repeats | worksInSetUp | desktopOnly),
                         {"actions", "Main actions", {"C"}},
                         sharedCommand("type"),
                         sharedCommand("world", worksInSetUp),
                         sharedCommand("partition"),
                         sharedCommand("part", desktopOnly),
                         {"isolate", "Isolate the server under the pointer", {"X"}, browserOnly},
                         sharedCommand("heal")};
    for (int digit = 1; digit <= 9; ++digit) {
        const std::string key = std::to_string(digit);
        commands.push_back({"server" + key,
                            text::message("Actions for server {number}", {{"number", digit}}),
                            {"Ctrl+" + key},
                            repeats,
                            digit});
    }
    for (int digit = 0; digit <= 9; ++digit)
        commands.push_back({"digit", {}, {std::to_string(digit)}, repeats, digit});
    return commands;
}

KeyCommands viewKeys() {
    using enum PresentationKey::Flag;
    return {sharedCommand("legend", inMenu | worksInSetUp),
            sharedCommand("protocol"),
            sharedCommand("spaceTime", inMenu),
            {"charts", "Next chart", {"G"}, inMenu},
            sharedCommand("fit", repeats | worksInSetUp | desktopOnly, {"F"}),
            sharedCommand("zoomIn", inMenu | repeats | worksInSetUp),
            sharedCommand("zoomOut", repeats | worksInSetUp),
            sharedCommand("larger", inMenu | repeats | worksInSetUp),
            sharedCommand("smaller", inMenu | repeats | worksInSetUp),
            sharedCommand("usualText", repeats | worksInSetUp),
            sharedCommand("keys", worksInSetUp)};
}

}  // namespace

std::vector<PresentationKeyGroup> presentationKeys(FrontEnd frontEnd, PresentationMode mode) {
    const bool isBrowser = frontEnd == FrontEnd::browser;
    std::vector<PresentationKeyGroup> groups{{"Presentation", slideKeys(mode)},
                                             {"What if, and live runs", whatIfKeys(mode)},
                                             {"Screen tools", screenToolKeys()},
                                             {"Actions", actionKeys()},
                                             {"View", viewKeys()}};
    for (PresentationKeyGroup& group : groups) {
        std::erase_if(group.commands, [&](const PresentationKey& command) {
            return command.has(isBrowser ? PresentationKey::desktopOnly
                                         : PresentationKey::browserOnly);
        });
    }
    return groups;
}

PresentationKey presentationKey(std::string_view id, FrontEnd frontEnd, PresentationMode mode) {
    for (PresentationKeyGroup& group : presentationKeys(frontEnd, mode)) {
        for (PresentationKey& command : group.commands)
            if (command.id == id) return std::move(command);
    }
    return {};
}

std::string_view clickerCommand(std::string_view key) {
    if (key == "Return") return "enter";
    if (key == "Backspace") return "erase";
    for (const PresentationKey& command : clickerKeys(PresentationMode::slide)) {
        if (std::count(command.keys.begin(), command.keys.end(), key) > 0)
            return command.id == "forward" ? "forward" : "back";
    }
    return {};
}

PresentationKeyGroup essentialPresentationKeys(FrontEnd frontEnd, PresentationMode mode) {
    PresentationKeyGroup group{"While presenting", {}};
    for (const char* id : {"forward", "back", "black", "keys"})
        group.commands.push_back(presentationKey(id, frontEnd, mode));
    return group;
}

PresentationKeyGroup numberKeys() {
    return {"Numbers",
            {{{}, "Go to a slide (on a poll, press J first)", {"0 … 9, Enter"}},
             {{}, "Count the votes for a poll's choice", {"0 … 9"}},
             {{}, "Next choice, then the second vote", {"Enter"}},
             {{}, "Delete the last digit", {"Backspace"}}}};
}

std::string whatIfHint() {
    return "→ plays to the next sentence. ← goes back, and then returns to the slide.";
}

std::string openingHint(const Presentation& shown, FrontEnd frontEnd) {
    if (shown.stops.empty())
        return "→ and ←: next and back. R: play or pause. C: actions. ?: all keys.";
    if (shown.isResumed)
        return "Resumed where you left off. Press Ctrl+Home to start over and clear the votes.";
    if (shown.more) {
        return "Type each choice’s votes and press Enter. →: the answer, what a wrong choice would "
               "cause, and the next round.";
    }
    if (frontEnd == FrontEnd::browser)
        return "Use the arrow keys or a clicker. F: full screen. N: presenter view. ?: all keys.";
    return "Use the arrow keys or a clicker. O: What if? N: presenter view. ?: all keys.";
}

}  // namespace lockstep::session
