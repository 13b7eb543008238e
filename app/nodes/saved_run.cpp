// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodes/saved_run.h"

#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "kernel/timeline_copy.h"
#include "script/recording.h"
#include "script/text.h"

namespace lockstep::nodes {
namespace {

// Replays at most `steps` steps, as far as the first `lines` lines of recorded output reach.
std::unique_ptr<Timeline> beginningOf(const Timeline& run, std::size_t lines, Step steps) {
    Scenario scenario = run.setup().scenario;
    std::vector<Given>& outputs = scenario.givens;
    // A long output spans several lines with the same id, and is kept whole or not at all.
    const auto idAt = [&](std::size_t line) { return outputs[line].settings.front().value; };
    while (lines > 0 && idAt(lines) == idAt(lines - 1))
        --lines;
    outputs.resize(lines);
    std::vector<Fault> faults;  // stays empty, because this scenario has started before
    auto copy = Timeline::start(run.topic(), std::move(scenario), faults,
                                {.narrate = false, .check = false});
    copySteps(run, steps, *copy);
    return copy;
}

}  // namespace

SavedRun savedRun(const Timeline& timeline) {
    // The snapshot replays the run from its recorded outputs alone.
    SavedRun saved{script::snapshotSession(timeline)(), {}};
    for (double share = 1; saved.text.size() > script::longestText;) {
        share *= 0.9 * script::longestText / static_cast<double>(saved.text.size());
        const auto lines = static_cast<double>(timeline.setup().scenario.givens.size());
        const auto beginning = beginningOf(timeline, static_cast<std::size_t>(lines * share),
                                           static_cast<Step>(timeline.stepCount() * share));
        saved = {script::writeSession(*beginning), beginning->stepCount()};
    }
    return saved;
}

}  // namespace lockstep::nodes
