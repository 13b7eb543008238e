// SPDX-License-Identifier: GPL-3.0-or-later
#include "frames/scenario_checks.h"

#include <algorithm>
#include <map>

#include "session/playback/story.h"
#include "session/sandbox/compact_settings.h"
#include "session/sandbox/sandbox_visibility.h"

namespace lockstep::frames {
namespace {

using Problems = std::vector<std::string>;
using session::ScenarioOutline;

void checkKeyMoments(Viewer& viewer, const lesson::Sandbox::Example& scenario, Problems& problems) {
    constexpr double leastSpread = 0.45;  // of the timeline, from the first moment to the last
    const auto outline = viewer.simulation().sandbox.outline();
    if (scenario.moments.size() < 3 || scenario.moments.size() > 5)
        return problems.push_back("It needs three to five key moments.");
    if (outline->moments.size() < scenario.moments.size())
        return problems.push_back("It never reaches " +
                                  scenario.moments[outline->moments.size()].at.name);
    const session::TimelineView& view = viewer.timeline();
    for (const ScenarioOutline::Point& moment : outline->moments) {
        const auto isLabeled = [&](const auto& one) {
            return one.step == moment.step && !one.label.empty();
        };
        if (std::none_of(view.milestones.begin(), view.milestones.end(), isLabeled))
            return problems.push_back("The timeline has no label at step " +
                                      std::to_string(moment.step));
    }
    if (view.milestones.back().x - view.milestones.front().x < leastSpread * view.ticks.back().x)
        problems.emplace_back("Its key moments do not fill the timeline.");
}

void checkScreen(const session::Simulation& simulation, const lesson::Sandbox::Example& scenario,
                 Problems& problems) {
    const Timeline& run = simulation.run.timeline();
    if (scenario.actions.empty() || scenario.settings.empty() || scenario.panels.empty() ||
        scenario.rules.empty() || scenario.suggestion.empty())
        problems.emplace_back(
            "It must name its actions, settings, panels, rules and a thing to try.");
    constexpr drawing::Size besideButtons{728, 503};  // on the desktop, at 1366 by 768
    figures::View view{besideButtons, false};
    view.minScale = 1;
    view.panels = simulation.sandbox.panels();
    view.state.needs = figures::needsOf(figures::ShownIn::sandbox);
    const auto shown = figures::panelsShown(diagramFor(diagramsOf(run), run.moment(), view), view);
    for (const std::string& panel : view.panels)
        if (std::count(shown.begin(), shown.end(), panel) == 0)
            problems.push_back("This panel is unknown or does not fit: " + panel);
    const session::SettingList list = session::listSettings(simulation.sandbox.content(), run);
    const session::CompactSettings compact = session::compactSettings(list, run);
    if (compact.rows.size() + (compact.hasServerCount ? 1 : 0) < scenario.settings.size())
        problems.emplace_back("One of its settings is not in view.");
}

// An offer that asks for more opens a form.
bool hasEffect(const Offer& offer, const session::Simulation& simulation) {
    const Timeline& run = simulation.run.timeline();
    if (!offer.refusal.empty() ||
        !session::whyNoEffect(offer.action, simulation.sandbox.content(), run).empty())
        return false;
    if (!offer.open.empty()) return true;
    const auto world = run.world().clone();
    world->play(offer.action, nullptr);
    return !world->equals(run.world());
}

// A button may be disabled for a while, but must work at some point.
void noteButtons(const session::Simulation& simulation, std::map<std::string, bool>& works) {
    const Timeline& run = simulation.run.timeline();
    for (const session::SandboxView::Button& button : simulation.sandbox.view().buttons) {
        if (!button.action.isMain ||
            !session::isActionShown(button.action.verb, simulation.sandbox.content(), run))
            continue;
        bool& hasWorked = works[button.action.label];
        if (hasWorked) continue;
        for (const Offer& offer : session::offersFor(button.action, run))
            hasWorked = hasWorked || hasEffect(offer, simulation);
    }
}

}  // namespace

Problems problemsOfScenario(const std::string& topic, const lesson::Sandbox& content,
                            std::size_t index) {
    constexpr int ticksPerSecond = 4;
    Problems problems;
    Viewer viewer(topic, content, index, [](const Frame&) {});
    session::Simulation& simulation = viewer.simulation();
    checkKeyMoments(viewer, content.scenarios[index], problems);
    checkScreen(simulation, content.scenarios[index], problems);
    std::map<std::string, bool> works;
    simulation.playback.play();
    for (int tick = 0;
         tick < longestStorySeconds * ticksPerSecond && simulation.playback.isAnimating(); ++tick) {
        simulation.playback.tick(1.0 / ticksPerSecond);
        noteButtons(simulation, works);
    }
    if (!simulation.playback.showsResult())
        problems.emplace_back("It does not end on its result in time.");
    for (const auto& [label, hasWorked] : works)
        if (!hasWorked) problems.push_back("This button never does anything: " + label);
    return problems;
}

}  // namespace lockstep::frames
