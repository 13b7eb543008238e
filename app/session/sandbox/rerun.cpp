// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/sandbox/rerun.h"

#include "session/run/simulation.h"

namespace lockstep::session {
namespace {

bool changesSettingOrFlaw(const Action& action) {
    return action.verb == Verb::setDial || action.verb == Verb::setFlaw;
}

}  // namespace

bool isAtLateChange(const Simulation& simulation) {
    const Timeline& timeline = simulation.run.timeline();
    return timeline.step() > 0 && timeline.atTip() &&
           changesSettingOrFlaw(timeline.actionAt(timeline.step())) &&
           simulation.sandbox.scenario() && !simulation.sandbox.isUnchangedScenario(timeline);
}

std::string rerunWithChanges(Simulation& simulation) {
    SandboxController& sandbox = simulation.sandbox;
    const auto scenario = sandbox.scenario();
    if (!scenario) return "This run did not start from a scenario.";
    const std::shared_ptr<Timeline> old = simulation.run.sharedTimeline();
    std::string error = sandbox.openScenario(*scenario);
    if (error.empty())
        error =
            sandbox.changeHeader({{}, [old](Scenario& header) { header = old->setup().scenario; }});
    // The scenario's own changes stay where its script has them.
    const std::shared_ptr<Timeline> script = simulation.run.sharedTimeline();
    for (Step step = 1; error.empty() && step <= old->stepCount(); ++step) {
        const Action action = old->actionAt(step);
        const bool isScripted = step <= script->stepCount() && script->actionAt(step) == action;
        if (changesSettingOrFlaw(action) && !isScripted) error = sandbox.act(action);
    }
    return error;
}

}  // namespace lockstep::session
