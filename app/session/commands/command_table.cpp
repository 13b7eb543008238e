// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/commands/commands.h"
#include "session/diagram/item_menu.h"
#include "session/sandbox/rerun.h"
#include "session/stage/stage_bar.h"

namespace lockstep::session {
namespace command_table {

using enum CommandSpec::Flag;
constexpr unsigned runOrSetUp = needsRun | worksInSetUp;

const char* ifIdle(const Simulation& simulation) {
    return simulation.run.canStep() ? nullptr
                                    : "The simulation is idle. Choose an action to continue.";
}

const char* ifAtStart(const Simulation& simulation) {
    return simulation.run.timeline().step() > 0 ? nullptr : "This is the start of the run.";
}

const char* ifAtEnd(const Simulation& simulation) {
    return simulation.run.timeline().atTip() ? "This is the end of the run so far." : nullptr;
}

const char* ifSilent(const Simulation& simulation) {
    return simulation.presenter.cue() ? nullptr : "There is no sentence to explain now.";
}

const char* ifOneBranch(const Simulation& simulation) {
    return simulation.run.timeline().branches().size() > 1
               ? nullptr
               : "This run has only one branch. To create another, step back and take a different "
                 "action.";
}

const char* ifNoNetwork(const Simulation& simulation) {
    return simulation.run.timeline().topic().info().network ? nullptr
                                                            : "This topic sends no messages.";
}

const char* ifConnected(const Simulation& simulation) {
    if (const char* refusal = ifNoNetwork(simulation)) return refusal;
    return healRefusal(simulation.run.timeline()).empty() ? nullptr : "No link is cut.";
}

const char* ifNoCharts(const Simulation& simulation) {
    return simulation.run.timeline().topic().info().gauges.empty() ? "This topic has no charts."
                                                                   : nullptr;
}

const char* ifNoLesson(const Simulation& simulation) {
    return simulation.flow.isOpen() ? nullptr : "No lesson is open.";
}

const char* ifUnchanged(const Simulation& simulation) {
    return simulation.sandbox.followsLateChange() ? nullptr
                                                  : "No setting or rule has been changed.";
}

void restart(Simulation& simulation) {
    const std::optional<std::size_t> scenario = simulation.sandbox.scenario();
    scenario ? simulation.run.tell(simulation.sandbox.openScenario(*scenario))
             : simulation.run.goToStart();
}

constexpr CommandSpec fileSection[] = {
    {"new", "New run", "Ctrl+N", 0, "sandbox topic"},
    {"open", "Open…", "Ctrl+O", 0, "import load"},
    {"openPack", "Open course pack…"},
    {"recentFiles", "Recent files", "", isList},
    {"recentRuns", "Recent runs", "", isList},
    {"bringBack", "Restore previous run", "U", 0, "autosave"},
    {"runProgram", "Run my program…", "", 0, "own code"},
    {"save", "Save", "Ctrl+S", runOrSetUp | startsGroup},
    {"saveAs", "Save as…", "Ctrl+Shift+S", runOrSetUp},
    {"export", "Save as image, slides or video…", "Ctrl+E", runOrSetUp | startsGroup,
     "export png svg pdf pptx powerpoint gif mp4 print", "Export"},
    {"makeFigure", "Make a figure", "Ctrl+Shift+F", runOrSetUp, "diagram handout worksheet"},
    {"gallery", "Figure gallery", "Ctrl+G"},
};
constexpr CommandSpec rowSection[] = {
    {"loadRows", "Import rows…", "", needsRun, "csv"},
    {"saveRows", "Export rows…", "", needsRun, "csv"},
};
constexpr CommandSpec exitSection[] = {
    {"home", "Start page", "Alt+Home", startsGroup, "home"},
    {"close", "Close", "Ctrl+W", runOrSetUp},
    {"quit", "Quit", "Ctrl+Q", worksOverSheet, "exit"},
};
constexpr CommandSpec editSection[] = {
    {"undo", "Undo", "Ctrl+Z", runOrSetUp},
    {"redo", "Redo", "Ctrl+Shift+Z Ctrl+Y", runOrSetUp},
    {"copyImage", "Copy as image", "Ctrl+C Ctrl+Shift+C", runOrSetUp | startsGroup,
     "picture screenshot clipboard"},
    {"copyText", "Copy as script", "Ctrl+Shift+T", runOrSetUp},
    {"share", "Share as a link…", "", runOrSetUp, "url copy"},
    {"setUp", "Switch between Set up and Run", "T", runOrSetUp | startsGroup, "starting state",
     "Set up"},
    {"rename", "Rename", "F2", runOrSetUp},
    {"searchLog", "Search the log", "Ctrl+F", needsRun | startsGroup, "find"},
    {"dials", "More settings", "D Ctrl+,", needsRun, "advanced options seed latency"},
};
constexpr CommandSpec sidePanelSection[] = {
    {"right", "Inspect", "F9 I", needsRun, "side panel show hide"},
    {"rules", "Rules", "Alt+0", needsRun | startsGroup, "pseudocode"},
    {"code", "C++", "Alt+1", needsRun, "source code"},
    {"state", "State", "Alt+2", needsRun, "facts"},
    {"log", "Log", "Alt+3", needsRun, "events"},
    {"charts", "Charts", "G", needsRun, "graph plot", nullptr, nullptr, ifNoCharts},
};
constexpr CommandSpec viewSection[] = {
    {"panels", "Diagram panels", "", needsRun | isList},
    {"spaceTime", "Space-time diagram", "S", needsRun, "sequence", nullptr, nullptr, ifNoNetwork},
    {"legend", "Legend", "L", runOrSetUp | worksOverSheet | worksInLesson | startsGroup,
     "symbols colors"},
    {"protocol", "Protocol summary", "P", needsRun | worksOverSheet},
};
constexpr CommandSpec zoomSection[] = {
    {"fit", "Zoom to fit", "F 0", runOrSetUp | worksInLesson | startsGroup},
    {"zoomIn", "Zoom in", "Z", runOrSetUp | worksInLesson},
    {"zoomOut", "Zoom out", "Shift+Z", runOrSetUp | worksInLesson},
    {"tableBack", "Scroll table backward", "Alt+Shift+Left", needsRun | startsGroup},
    {"tableOn", "Scroll table forward", "Alt+Shift+Right", needsRun},
};
constexpr CommandSpec textSizeSection[] = {
    {"larger", "Increase text size", "Ctrl++ Ctrl+=", worksOverSheet, "font larger bigger"},
    {"smaller", "Decrease text size", "Ctrl+-", worksOverSheet, "font smaller"},
    {"usualText", "Reset text size", "Ctrl+0", worksOverSheet, "font"},
};
constexpr CommandSpec appearanceSection[] = {
    {"themes", "Theme", "", worksOverSheet | isList, "mode colors"},
    {"theme", "Next theme", "Ctrl+T", worksOverSheet | isUnlisted},
    {"motion", "Reduce motion", "Ctrl+M", worksOverSheet, "animation"},
    {"fullScreen", "Full screen", "F11", worksOverSheet | startsGroup},
    {"nextArea", "Next pane", "F6", 0, "focus"},
    {"previousArea", "Previous pane", "Shift+F6", 0, "focus"},
};
constexpr CommandSpec playbackSection[] = {
    {"next", "Next", "Right PgDown ] Ctrl+Right", needsRun, "milestone skip forward", nullptr,
     goOn},
    {"previous", "Back", "Left PgUp [ Ctrl+Left", needsRun, "previous milestone", nullptr,
     [](Simulation& s) { s.playback.back(); }},
    {"play", "Play or pause", "Space", needsRun, "stop", "Play",
     [](Simulation& s) { s.playback.toggle(); }},
    {"step", "Step", "Shift+Right .", needsRun | startsGroup, "forward", nullptr,
     [](Simulation& s) { s.run.step(); }, ifIdle},
    {"back", "Step back", "Shift+Left ,", needsRun, "rewind", nullptr,
     [](Simulation& s) { s.run.back(); }, ifAtStart},
};
constexpr CommandSpec positionSection[] = {
    {"start", "Go to start", "Home", needsRun, "rewind replay", nullptr,
     [](Simulation& s) { s.run.goToStart(); }, ifAtStart},
    {"end", "Go to end", "End", needsRun, "", nullptr, [](Simulation& s) { s.run.goToTip(); },
     ifAtEnd},
    {"branches", "Branches", "B", needsRun, "", nullptr, nullptr, ifOneBranch},
};
constexpr CommandSpec speedSection[] = {
    {"faster", "Faster", "+ =", needsRun, "", nullptr,
     [](Simulation& s) { s.playback.speed.faster(); }},
    {"slower", "Slower", "-", needsRun, "", nullptr,
     [](Simulation& s) { s.playback.speed.slower(); }},
    {"pace", "Switch between Guided and Steady", "Shift+G", needsRun, "", nullptr,
     [](Simulation& s) { s.playback.speed.togglePace(); }},
};
constexpr CommandSpec scenarioSection[] = {
    {"actions", "Actions", "", needsRun | isList | startsGroup},
    {"flaws", "Break a rule", "", needsRun | isList, "flaw bug"},
    {"restart", "Restart the scenario", "Ctrl+Home", needsRun, "reset start over replay", nullptr,
     restart},
    {"rerun", "Rerun with the change", "", needsRun, "replay setting", nullptr,
     [](Simulation& s) { s.run.tell(rerunWithChanges(s)); }, ifUnchanged},
    {"scenarios", "Scenario", "", needsRun | isList, "example"},
    {"topics", "Topic", "", isList, "switch sandbox"},
};
constexpr CommandSpec networkSection[] = {
    {"type", "Type an action…", "A", needsRun, "script"},
    {"menu", "Actions for selection", "Return", needsRun},
    {"world", "Cluster actions", "W", runOrSetUp},
    {"partition", "Partition the network…", "K", needsRun | startsGroup, "split", nullptr, nullptr,
     ifNoNetwork},
    {"part", "Isolate selected servers", "X", needsRun, "", nullptr, nullptr, ifNoNetwork},
    {"heal", "Heal the network", "H", needsRun, "reconnect", nullptr,
     [](Simulation& s) { s.diagram.perform(healOffer(s.run.timeline())); }, ifConnected},
    {"server1", "Actions for server 1", "1", needsRun | isUnlisted},
    {"server2", "Actions for server 2", "2", needsRun | isUnlisted},
    {"server3", "Actions for server 3", "3", needsRun | isUnlisted},
    {"server4", "Actions for server 4", "4", needsRun | isUnlisted},
    {"server5", "Actions for server 5", "5", needsRun | isUnlisted},
    {"server6", "Actions for server 6", "6", needsRun | isUnlisted},
    {"server7", "Actions for server 7", "7", needsRun | isUnlisted},
    {"server8", "Actions for server 8", "8", needsRun | isUnlisted},
    {"server9", "Actions for server 9", "9", needsRun | isUnlisted},
};
constexpr CommandSpec analysisSection[] = {
    {"why", "Why did this happen?", "Y", needsRun | startsGroup, "explain reason", "Why?",
     [](Simulation& s) { s.presenter.toggleWhy(); }, ifSilent},
    {"causes", "Replay how we got here", "Shift+Y", needsRun, "why explain cause", nullptr,
     [](Simulation& s) { s.playback.replayCauses(); }, ifSilent},
    {"invariants", "Invariants", "", runOrSetUp | isList, "safety"},
    {"search", "Find a violation…", "E", needsRun, "counterexample model checker explore"},
    {"compare", "Switch between Run and Compare", "C", needsRun,
     "side by side sweep lanes experiment", "Compare"},
};
constexpr CommandSpec learnSection[] = {
    {"lessons", "All lessons", "Ctrl+L", 0, "courses"},
    {"review", "Practice", "Ctrl+R", 0, "review skills"},
    {"practice", "Practice a course…"},
    {"exam", "Practice exam…", "", 0, "placement test"},
    {"roles", "You are the node…"},
    {"beliefs", "Common misconceptions"},
    {"askNext", "Quiz me as I go", "Q", needsRun, "predict"},
    {"return", "Leave or resume lesson", "R", needsRun | worksInLesson | startsGroup, "", nullptr,
     nullptr, ifNoLesson},
    {"workshop", "Toggle sandbox", "O", needsRun | worksInLesson, "", nullptr, nullptr, ifNoLesson},
    {"left", "Lesson text", "F8", needsRun, "", nullptr, nullptr, ifNoLesson},
    {"assign", "Mark course as assigned", "", startsGroup, "homework graded points"},
    {"handIn", "Hand in…", "", 0, "submit homework"},
    {"exportProgress", "Export progress…"},
    {"importProgress", "Import progress…"},
};
constexpr CommandSpec teachSection[] = {
    {"present", "Present", "F5", 0, "projector slide show"},
    {"newLecture", "New lecture…", "", startsGroup},
    {"addStop", "Add this moment to a lecture", "Ctrl+Return", needsRun, "stop slide"},
    {"editLesson", "Edit this lesson", "", needsRun},
    {"copyLesson", "Copy a built-in lesson…"},
    {"openForEditing", "Open for editing…"},
    {"resumeEditing", "Return to the editor"},
    {"closeEditor", "Close the editor", "", needsRun},
};
constexpr CommandSpec packSection[] = {
    {"newPack", "New course pack…", "", startsGroup},
    {"collectFolder", "Course pack from a folder…"},
    {"editPack", "Edit a course pack…"},
};
constexpr CommandSpec courseSection[] = {
    {"publish", "Publish…", "", 0, "website scorm"},
    {"grade", "Grade submissions…"},
    {"exportQuiz", "Export quiz…", "", 0, "moodle canvas exam"},
};
constexpr CommandSpec helpSection[] = {
    {"commands", "Search commands…", "Ctrl+K Ctrl+Shift+P", 0, "palette"},
    {"manual", "User manual", "Shift+F1", worksOverSheet, "documentation"},
    {"keys", "Keyboard shortcuts", "? F1", worksOverSheet},
    {"openMenu", "Menu bar", "F10", isUnlisted},
    {"about", "About Lockstep", "", startsGroup, "version license"},
};

constexpr CommandSection sections[] = {
    {"File", nullptr, fileSection},           {"File", "Table rows", rowSection},
    {"File", nullptr, exitSection},           {"Edit", nullptr, editSection},
    {"View", "Inspect", sidePanelSection},    {"View", nullptr, viewSection},
    {"View", "Zoom and scroll", zoomSection}, {"View", "Text size", textSizeSection},
    {"View", nullptr, appearanceSection},     {"Simulation", nullptr, playbackSection},
    {"Simulation", "Go to", positionSection}, {"Simulation", "Pace and speed", speedSection},
    {"Simulation", nullptr, scenarioSection}, {"Simulation", "Servers and network", networkSection},
    {"Simulation", nullptr, analysisSection}, {"Learn", nullptr, learnSection},
    {"Teach", nullptr, teachSection},         {"Teach", "Course packs", packSection},
    {"Teach", nullptr, courseSection},        {"Help", nullptr, helpSection},
};

constexpr const char* exportIds[] = {"copyImage", "export", "makeFigure", "addStop",
                                     "",          "share",  "saveAs",     "copyText"};

}  // namespace command_table

std::span<const CommandSection> commandSections() { return command_table::sections; }

std::span<const char* const> exportCommands() { return command_table::exportIds; }

}  // namespace lockstep::session
