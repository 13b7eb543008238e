// SPDX-License-Identifier: GPL-3.0-or-later
// What the stage's title and its row of controls show, in both front ends.
#pragma once

#include <optional>
#include <string>

#include "session/run/simulation.h"

namespace lockstep::session {

// With more cues, progress is a bar instead of dots.
inline constexpr std::size_t maxProgressDots = 12;

struct StageBar {
    std::string topic;
    std::string run;  // the scenario's name, or "Your run"
    // "Next", or the action that the cue offers, or the next scenario at the end of this one.
    std::string nextLabel;
    bool canGoBack = false;
    bool canGoOn = false;
    bool isPlaying = false;  // the Play button pauses
    std::size_t reached = 0;
    std::size_t cues = 0;  // so far, in a run of the user's own
};

// All of these require a run. They simulate nothing past the recorded steps' last cue.
StageBar stageBar(const Simulation& simulation);
// StageBar::run alone, which is cheap.
std::string runTitle(const Simulation& simulation);
// What Next does.
void goOn(Simulation& simulation);
// For a click on the progress indicator. The index is below StageBar::cues.
void goToCue(Simulation& simulation, std::size_t index);
// A script's position is a step, but several notes can share one. These save and restore which of
// them is shown. A note of any other step is ignored.
std::optional<std::size_t> shownNote(const Simulation& simulation);
void restoreNote(Simulation& simulation, std::size_t index);

}  // namespace lockstep::session
