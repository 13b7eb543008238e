// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/compare/compare_controls.h"

#include <algorithm>
#include <cmath>

#include "base/message.h"
#include "base/text.h"
#include "experiment/hashed_ring.h"
#include "session/compare/compare_forms.h"
#include "session/compare/experiment_edits.h"
#include "session/compare/variables.h"
#include "session/compare/verdict.h"

namespace lockstep::session {
namespace {

using experiment::Experiment;

std::string laneWarning(const Lanes::Lane& lane) {
    const Timeline& run = *lane.run.timeline;
    std::vector<std::string> violated;
    const auto& invariants = run.invariants();
    for (std::size_t i = 0; i < invariants.size(); ++i)
        if ((run.brokenSoFar() >> i & 1U) != 0)
            violated.push_back("“" + std::string(invariants[i].title) + "”");
    if (!violated.empty())
        return (violated.size() == 1 ? "Violates the invariant " : "Violates the invariants ") +
               text::list(violated);
    const experiment::RunNotes& notes = lane.run.notes;
    if (!notes.problem.empty()) return "This run did not finish: " + notes.problem;
    return notes.skippedCount == 0 ? "" : "Skipped " + text::count(notes.skippedCount, "action");
}

}  // namespace

CompareControls::CompareControls(CompareController& controller)
    : controller_(controller), popups_(controller.changed) {
    controller.changed.subscribe(lifetime_, [this] { rebuild(); });
    if (controller.isOpen()) rebuild();
}

CompareControl CompareControls::add(CompareControl control, Handlers handlers) {
    handlers_[control.id] = std::move(handlers);
    return control;
}

void CompareControls::show(figures::Form form) {
    popups_.open(figures::showForm(std::move(form)).form);
}

void CompareControls::report(const std::string& error) const {
    if (!error.empty())
        failed.notify(text::message("That change is not possible: {error}.", {{"error", error}}));
}

void CompareControls::toggleWork() {
    const auto& sweep = controller_.sweep();
    if (layout_.showsSweep) {
        sweep && sweep->isRunning() ? controller_.stopSweep() : controller_.restartSweep();
    } else {
        controller_.laneProgress() ? controller_.finishLanes() : controller_.restartLanes();
    }
}

void CompareControls::press(const std::string& id) {
    if (id == "sweep.toggle") {
        toggleWork();
    } else if (id == "sweep.repeat") {
        report(controller_.edit(repeatOverSeeds));
    } else if (id == "hashKeys") {
        report(controller_.edit(experiment::hashHandPlacedRings));
    } else if (id == "addLane" && layout_.lanes.size() < experiment::maxLanes) {
        report(controller_.edit([this](Experiment& next) {
            addLane(next, controller_.startOf(0), controller_.catalog());
        }));
    } else if (const auto found = handlers_.find(id);
               found != handlers_.end() && found->second.press) {
        show(found->second.press());
    }
}

void CompareControls::choose(const std::string& id, std::size_t index, bool isDragging) {
    const auto found = handlers_.find(id);
    if (found == handlers_.end() || !found->second.choose) return;
    // The edit replaces the handlers, so this calls a copy.
    const std::string error = std::function(found->second.choose)(index, isDragging);
    if (error.empty() || isDragging) return;
    changed.notify();
    report(error);
}

void CompareControls::closeLane(std::size_t lane) {
    if (layout_.lanes.size() <= 2) return exitRequested.notify();
    report(controller_.edit([lane](Experiment& next) {
        next.lanes.erase(next.lanes.begin() + static_cast<std::ptrdiff_t>(lane));
    }));
}

CompareControl CompareControls::valueControl(const std::string& setting,
                                             std::optional<std::size_t> lane) {
    const Timeline& start = controller_.startOf(lane.value_or(0));
    const TopicInfo& topic = start.topic().info();
    const Variable variable = variableNamed(setting, start);
    std::vector<std::string>& values = scales_[lane ? "lane." + setting : setting];
    if (values.empty()) values = lane ? listedValues(setting, start) : valueChoices(setting, start);
    CompareControl control{lane ? "lane." + std::to_string(*lane) + ".value" : "shared." + setting,
                           variable.isOrdered && !lane ? ControlKind::slider : ControlKind::list,
                           lane ? "" : variableLabel(setting, topic), variable.tooltip};
    control.current = includeValue(values, {setting, variable.value});
    for (const std::string& value : values)
        control.choices.push_back(changeLabel({setting, value}, topic));
    if (control.kind == ControlKind::list && !hasFixedChoices(setting, topic))
        control.choices.emplace_back("Other…");
    const auto askForValue = [this, setting, lane] {
        return valueForm(controller_, setting, lane);
    };
    return add(
        control,
        {askForValue,
         [this, setting, lane, values, askForValue](std::size_t index, bool isDragging) {
             if (index < values.size())
                 return controller_.edit(settingEdit({setting, values[index]}, lane), isDragging);
             changed.notify();
             show(askForValue());
             return std::string();
         }});
}

std::vector<CompareControl> CompareControls::laneControls(std::size_t lane) {
    const experiment::Lane& spec = controller_.comparison().lanes[lane];
    const bool hasOneChange = spec.changes.size() == 1 && !spec.workload;
    const std::string label =
        hasOneChange ? variableLabel(spec.changes.front().setting, controller_.lanes().topic())
                     : controller_.lanes().all()[lane].name;
    std::vector<CompareControl> controls{add(
        {"lane." + std::to_string(lane) + ".setting", ControlKind::menu, label,
         "Choose how the lanes differ"},
        {[this, lane] {
            return differenceMenu(controller_, lane, [this, lane] { fileRequested.notify(lane); });
        }})};
    if (hasOneChange) controls.push_back(valueControl(spec.changes.front().setting, lane));
    return controls;
}

CompareControl CompareControls::measureList(const char* id, const char* label, bool isHorizontal) {
    const Lanes& lanes = controller_.lanes();
    const Experiment& comparison = controller_.comparison();
    const std::size_t current =
        lanes.measureIndex(isHorizontal ? comparison.sweep.against : comparison.measure);
    CompareControl control{
        id, ControlKind::list, label, lanes.measures()[current].description, {}, current};
    for (const experiment::Measure& measure : lanes.measures())
        control.choices.push_back(capitalizedLabel(measure));
    if (!isHorizontal) control.choices.emplace_back("Something else…");
    return add(control, {{}, [this, isHorizontal](std::size_t index, bool) {
                             const auto& measures = controller_.lanes().measures();
                             if (index < measures.size())
                                 return controller_.edit([&](Experiment& next) {
                                     (isHorizontal ? next.sweep.against : next.measure) =
                                         measures[index].id;
                                 });
                             changed.notify();
                             show(factForm(controller_));
                             return std::string();
                         }});
}

std::vector<CompareControl> CompareControls::sweepControls() {
    using Chart = experiment::SweepOptions::Chart;
    const experiment::SweepOptions& options = controller_.comparison().sweep;
    const auto chooseChart = [this](std::size_t index, bool) {
        const Lanes& lanes = controller_.lanes();
        return controller_.edit([&](Experiment& next) {
            next.sweep.chart = static_cast<Chart>(index);
            if (next.sweep.chart == Chart::tradeOff && next.sweep.against.empty())
                next.sweep.against = lanes
                                         .measures()[(lanes.measureIndex(next.measure) + 1) %
                                                     lanes.measures().size()]
                                         .id;
        });
    };
    std::vector<CompareControl> controls{
        add({"sweep.setting", ControlKind::menu,
             "Vary: " + variableLabel(options.setting, controller_.lanes().topic()),
             "Choose the setting to vary"},
            {[this] { return sweepMenu(controller_); }}),
        add({"sweep.chart",
             ControlKind::list,
             {},
             "The kind of chart",
             {"Spread", "Distribution", "Trade-off"},
             static_cast<std::size_t>(options.chart)},
            {{}, chooseChart})};
    if (options.onlyRepeats()) controls.pop_back();
    if (options.chart == Chart::tradeOff)
        controls.push_back(measureList("sweep.against", "Against", true));
    controls.push_back(
        add({"sweep.options", ControlKind::button,
             (options.onlyRepeats() ? "" : text::count(options.values.size(), "value") + " × ") +
                 text::count(options.seeds, "seed") + "…",
             "Set the values and the number of seeds"},
            {[this] { return sweepForm(controller_); }}));
    if (const Duration length = controller_.comparison().duration; length > Duration{})
        controls.push_back(add({"sweep.length", ControlKind::button, "Length and warm-up…",
                                "Each run lasts " + toText(length)},
                               {[this] { return lengthForm(controller_); }}));
    controls.push_back(add(
        {"sweep.target", ControlKind::button, "Target…", "Find the values that are good enough"},
        {[this] { return targetForm(controller_); }}));
    return controls;
}

void CompareControls::rebuild() {
    const Experiment& comparison = controller_.comparison();
    if (std::exchange(scaledScript_, comparison.workload.script) != comparison.workload.script)
        scales_.clear();
    handlers_.clear();
    layout_ = {add({"chooser", ControlKind::menu,
                    comparison.title.empty() ? "Ready-made comparisons" : comparison.title,
                    "Open a ready-made comparison or sweep"},
                   {[this] { return readyMadeMenu(controller_); }}),
               comparison.description};
    for (std::size_t lane = 0; lane < comparison.lanes.size(); ++lane)
        layout_.lanes.push_back(laneControls(lane));
    for (const std::string& setting :
         sharedSettings(comparison, controller_.startOf(0), controller_.startOf(1)))
        layout_.shared.push_back(valueControl(setting, std::nullopt));
    if (hasHandPlacedRing(comparison))
        layout_.sharedButtons.push_back(
            {"hashKeys", ControlKind::button, "Hash the keys",
             text::message("Replace the positions that were chosen by hand with hashed servers and "
                           "at least {keys} hashed keys",
                           {{"keys", text::grouped(experiment::minHashedKeys)}})});
    if (comparison.lanes.size() < experiment::maxLanes)
        layout_.sharedButtons.push_back(
            {"addLane", ControlKind::button, "Add a lane", "Compare a third value"});
    const std::size_t actions = comparison.workload.actions.size();
    layout_.sharedButtons.push_back(
        add({"actions", ControlKind::menu,
             actions == 0 ? "Faults and actions"
                          : text::message("Faults and actions ({count})", {{"count", actions}}),
             "Schedule a fault or another action in every lane"},
            {[this] { return actionsMenu(controller_); }}));
    layout_.sharedButtons.push_back(add({"more", ControlKind::menu, "More settings",
                                         "Change any setting, the seed or the length of the run"},
                                        {[this] { return sharedMenu(controller_); }}));
    layout_.measure = measureList("measure", "Metric", false);
    layout_.showsSweep = comparison.showsSweep;
    if (comparison.showsSweep) layout_.sweep = sweepControls();
    if (!comparison.showsSweep || !comparison.sweep.onlyRepeats())
        layout_.sweep.push_back(
            {"sweep.repeat", ControlKind::button,
             text::message("Repeat over {count} seeds", {{"count", repeatedSeeds}}),
             "Find out whether the difference between the lanes is more than chance"});
    layout_.speed = add({"speed",
                         ControlKind::list,
                         {},
                         "Playback speed",
                         {"1/8×", "1/4×", "1/2×", "1×", "2×", "4×", "8×"},
                         static_cast<std::size_t>(std::lround(std::log2(controller_.speed() * 8)))},
                        {{}, [this](std::size_t index, bool) {
                             controller_.setSpeed(std::exp2(index) / 8);
                             return std::string();
                         }});
    changed.notify();
}

CompareStatus CompareControls::status() const {
    Lanes& lanes = controller_.lanes();
    const std::size_t chosen = lanes.measureIndex(controller_.comparison().measure);
    CompareStatus status{.position = lanes.position(), .length = lanes.length()};
    std::vector<std::string> violators;
    for (const Lanes::Lane& lane : lanes.all()) {
        if (lane.run.timeline->brokenSoFar() != 0)
            violators.emplace_back(1, static_cast<char>('A' + status.lanes.size()));
        status.lanes.push_back({lane.name,
                                formatReading(lane.run.meters[chosen].read(*lane.run.timeline),
                                              lanes.measures()[chosen]),
                                laneWarning(lane)});
        if (controller_.laneProgress()) status.lanes.back() = {lane.name};
    }
    status.isViolated = !violators.empty();
    status.invariants = status.isViolated ? "Invariant violated in " + text::list(violators)
                        : controller_.laneProgress() ? "Checking invariants…"
                        : layout_.showsSweep         ? "Invariants hold in the lanes shown"
                        : status.lanes.size() == 2   ? "Invariants hold in both"
                                                     : "Invariants hold in all three";
    status.clock =
        lanes.positionLabel(status.position) + " of " +
        (lanes.countsSteps() ? text::decimal(status.length) : lanes.positionLabel(status.length));
    if (controller_.laneProgress()) {
        status.clock = "Simulating…";
    } else if (!controller_.isDragging()) {
        status.firstDifference = lanes.firstDifference();
        status.differenceLabel =
            !status.firstDifference ? "No early difference between the lanes"
            : *status.firstDifference == 0
                ? "The lanes differ from the start"
                : "The lanes first differ at " + lanes.positionLabel(*status.firstDifference);
    }
    addProgress(status);
    return status;
}

void CompareControls::addProgress(CompareStatus& status) const {
    if (const auto progress = controller_.laneProgress(); progress && !layout_.showsSweep) {
        status.progress = *progress;
        status.progressLabel = text::percent(*progress, 0) + " simulated";
        status.sweepButton = "Stop";
    } else if (controller_.areLanesStopped() && !layout_.showsSweep) {
        status.progressLabel = "Stopped";
        status.sweepButton = "Run again";
    } else if (const auto& sweep = controller_.sweep(); sweep && layout_.showsSweep) {
        const std::size_t done = sweep->doneCount();
        status.progress = static_cast<double>(done) / static_cast<double>(sweep->size());
        status.progressLabel = (done < sweep->size() ? text::grouped(done) + " of " : "") +
                               text::grouped(sweep->size()) + ' ' +
                               text::noun(sweep->size(), "run");
        if (done < sweep->size()) status.sweepButton = sweep->isRunning() ? "Stop" : "Run again";
    }
}

}  // namespace lockstep::session
