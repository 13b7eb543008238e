// SPDX-License-Identifier: GPL-3.0-or-later
// Every control of the Compare mode as data, so that a front end only draws and forwards.
#pragma once

#include <map>

#include "session/compare/compare_controller.h"
#include "session/diagram/popup_host.h"

namespace lockstep::session {

enum class ControlKind {
    button,
    menu,  // a button that opens a menu
    list,
    slider,  // over its choices; its value is also a button, which asks for an exact one
};

struct CompareControl {
    std::string id = {};
    ControlKind kind = ControlKind::button;
    std::string label = {};  // on a button, or before a list or slider
    std::string tooltip = {};
    std::vector<std::string> choices = {};
    std::size_t current = 0;
};

// These change only with the experiment.
struct CompareLayout {
    CompareControl chooser = {};  // of ready-made comparisons, for the window's header
    std::string description = {};
    std::vector<std::vector<CompareControl>> lanes = {};
    std::vector<CompareControl> sharedButtons = {};
    std::vector<CompareControl> shared = {};
    CompareControl measure = {};
    bool showsSweep = false;
    std::vector<CompareControl> sweep = {};  // the other tab has only the button that repeats
    CompareControl speed = {};
};

struct LaneStatus {
    std::string name = {};
    std::string value = {};    // of the chart's measure
    std::string warning = {};  // a violation, a skipped action or an early end
};

// These change with the cursor and the sweep's progress.
struct CompareStatus {
    std::vector<LaneStatus> lanes = {};
    std::string invariants = {};
    bool isViolated = false;
    double position = 0;
    double length = 0;
    std::string clock = {};  // "42.1 s of 60 s"
    std::optional<double> firstDifference = {};
    std::string differenceLabel = {};
    double progress = 0;
    std::string progressLabel = {};  // "240 of 300 runs", or that of the lanes
    // The label of the button `sweep.toggle`: "Stop", "Run again", or empty to hide it.
    std::string sweepButton = {};
};

class CompareControls {
public:
    explicit CompareControls(CompareController& controller);

    const CompareLayout& layout() const { return layout_; }
    CompareStatus status() const;

    // Either may open a menu or form in popups().
    void press(const std::string& id);
    void choose(const std::string& id, std::size_t index, bool isDragging = false);
    void closeLane(std::size_t lane);
    PopupHost& popups() { return popups_; }

    Notifier<CompareControls> changed;  // the layout has
    Notifier<CompareControls, const std::string&> failed;
    Notifier<CompareControls> exitRequested;               // one of the last two lanes was closed
    Notifier<CompareControls, std::size_t> fileRequested;  // for CompareController::setLane()

private:
    struct Handlers {
        std::function<figures::Form()> press = {};
        std::function<std::string(std::size_t, bool)> choose = {};
    };

    void rebuild();
    CompareControl add(CompareControl control, Handlers handlers);
    CompareControl valueControl(const std::string& setting, std::optional<std::size_t> lane);
    std::vector<CompareControl> laneControls(std::size_t lane);
    CompareControl measureList(const char* id, const char* label, bool isHorizontal);
    std::vector<CompareControl> sweepControls();
    void toggleWork();
    void addProgress(CompareStatus& status) const;
    void show(figures::Form form);
    void report(const std::string& error) const;

    CompareController& controller_;
    PopupHost popups_;
    CompareLayout layout_;
    std::map<std::string, Handlers> handlers_;
    // A slider keeps its scale for as long as the script is the same.
    std::map<std::string, std::vector<std::string>> scales_;
    std::string scaledScript_;
    Lifetime lifetime_;
};

}  // namespace lockstep::session
