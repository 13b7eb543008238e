// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/run_editor.h"

#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "script/action_text.h"
#include "script/beside.h"
#include "script/recording.h"
#include "session/simulation.h"

namespace lockstep::session {
namespace {

std::optional<Action> possibleAction(const std::string& line, const TopicInfo& topic,
                                     const AnyWorld& world, std::string& error) {
    Fault fault;
    const auto written = parseAction(line, topic, world.setup(), fault);
    if (!written) error = fault.message;
    const auto action = written ? resolve(*written, world, error) : std::nullopt;
    if (action) error = world.refusal(*action);
    return error.empty() ? action : std::nullopt;
}

// The duration of a `run` line, which is a script command but not an action.
std::optional<Duration> waitingTime(std::string_view line) {
    constexpr std::string_view command = "run ";
    return line.starts_with(command) ? parseDuration(line.substr(command.size())) : std::nullopt;
}

std::string playEditLine(Run& run, const std::string& line) {
    const auto wait = waitingTime(line);
    if (!wait) return run.act(line);
    run.changeByHand([&](Timeline& timeline) { timeline.runUntil(timeline.time() + *wait); });
    return {};
}

// Goes to the same time as the original, and as many steps into that instant.
void seekLike(Timeline& copy, const Timeline& original) {
    const Time now = original.time();
    Step step = 0;
    while (step < copy.stepCount() && copy.timeAt(step + 1) < now)
        ++step;
    for (Step old = original.step(); old > 0 && original.timeAt(old) == now; --old)
        if (step < copy.stepCount() && copy.timeAt(step + 1) == now) ++step;
    copy.seek(step);
    copy.wait(now);
}

// Repeats the whole branch, so that a scenario keeps the steps that are still to come.
void repeatWithHeader(Timeline& run, const Scenario& header, EditPreview& result) {
    const Step step = run.step();
    const Time time = run.time();
    const bool hasFuture = !run.atTip();
    std::vector<std::string> skipped;
    std::vector<Fault> errors;
    if (hasFuture) run.seek(run.stepCount());
    result.timeline = script::replayIn(run, header, skipped, errors);
    result.skipped = skipped.size();
    if (!result.timeline) result.error = errors.front().message;
    if (!hasFuture) return;
    run.seek(step);
    run.wait(time);
    if (result.timeline) seekLike(*result.timeline, run);
}

std::string describeRepeat(std::size_t skipped) {
    if (skipped == 0) return "The run was repeated from the start with this change.";
    return text::message(
        "The run was repeated from the start with this change, except for {actions} that became "
        "impossible.",
        {{"actions", text::count(skipped, "action")}});
}

void changeHeader(Simulation& simulation, const figures::Edit& edit, const EditPreview& result) {
    Run& run = simulation.run;
    // A new timeline stops playback, including one that a form has only suspended.
    simulation.sandbox.closeMenu();
    const bool wasPlaying = simulation.playback.isPlaying();
    if (result.timeline) {
        run.adopt(result.timeline, {}, LeftRun::Why::restarted);
        if (result.timeline->step() > 0 || result.skipped > 0)
            run.tell(describeRepeat(result.skipped));
    } else {
        const Setup& setup = run.timeline().setup();
        Scenario header = setup.scenario;
        edit.change(header);
        for (const auto& entry : setup.scenario.labels)
            header.labels.emplace(entry.first, "");
        for (const auto& [name, label] : header.labels)
            if (label != setup.label(name)) run.relabel(name, label);
    }
    if (wasPlaying && run.canStep()) simulation.playback.play();
}

}  // namespace

Moment EditPreview::moment(const Timeline& original) const {
    Moment result = (timeline ? *timeline : original).moment();
    if (!world) return result;
    result.before = result.after;
    result.after = world.get();
    result.events = &events;
    return result;
}

std::string refusalOfLine(const std::string& line, const Timeline& timeline) {
    std::string error;
    possibleAction(line, timeline.topic().info(), timeline.world(), error);
    return error;
}

bool allowsHeaderChanges(const Simulation& simulation) {
    return !simulation.flow.showsLessonDiagram() || simulation.flow.isPresenting();
}

EditPreview previewEdit(const Simulation& simulation, const figures::Edit& edit) {
    EditPreview result;
    if (simulation.setUp.isOpen()) {
        result.timeline = simulation.setUp.preview(edit, result.error);
        return result;
    }
    const Run& run = simulation.run;
    result.error = edit.error;
    if (edit.change && result.error.empty()) {
        Scenario relabeled = run.timeline().setup().scenario;
        Scenario header = relabeled;
        edit.change(header);
        relabeled.labels = header.labels;
        if (script::writeHead(header) != script::writeHead(relabeled)) {
            if (allowsHeaderChanges(simulation)) {
                repeatWithHeader(*run.sharedTimeline(), header, result);
            } else {
                result.error = "To change the starting state, open the sandbox.";
            }
        }
    }
    if (!result.error.empty() || edit.actions.empty()) return result;
    result.world = (result.timeline ? *result.timeline : run.timeline()).world().clone();
    if (!result.timeline) result.world->setNow(std::max(result.world->now(), run.shownTime()));
    for (const std::string& line : edit.actions) {
        if (waitingTime(line)) break;
        const auto action =
            possibleAction(line, run.timeline().topic().info(), *result.world, result.error);
        if (!action) break;
        result.world->play(*action, &result.events);
    }
    return result;
}

std::string applyEdit(Simulation& simulation, const figures::Edit& edit, bool isSliderMove) {
    if (!edit.error.empty() || edit.isEmpty()) return edit.error;
    if (simulation.setUp.isOpen()) return simulation.setUp.apply(edit);
    Run& run = simulation.run;
    const auto work = [&] {
        const EditPreview result = previewEdit(simulation, edit);
        std::string error = result.error;
        if (error.empty() && edit.change) changeHeader(simulation, edit, result);
        for (const std::string& line : edit.actions)
            if (error.empty()) error = playEditLine(run, line);
        return error;
    };
    return isSliderMove ? run.drag(work) : run.edit(work);
}

}  // namespace lockstep::session
