// SPDX-License-Identifier: GPL-3.0-or-later
// The one line below a live run on the projector. Routine events get no text during playback.
#pragma once

#include <optional>
#include <string>

#include "session/run/simulation.h"

namespace lockstep::session {

struct Headline {
    std::string text;
    drawing::Ink ink = drawing::Ink::muted;  // of the bar beside it
};

class LiveHeadline {
public:
    explicit LiveHeadline(const Simulation& simulation) : simulation_(simulation) {}

    const Headline& shown() const { return shown_; }
    double opacity() const;
    bool isChanging() const { return isFading_ || wanted_.text != shown_.text; }

    // Call this after the run has moved. During playback, a new line waits until the audience has
    // read the current one, unless the presenter has just acted.
    void follow(bool fades);
    void expectAction() { hasActed_ = true; }
    // Returns true if the line looks different now.
    bool tick(double seconds);

private:
    Headline scenarioLine() const;
    Headline lineFor(const Narration& narration) const;
    void followPlayback();
    bool showWanted();

    const Simulation& simulation_;
    Headline shown_;
    Headline wanted_;
    std::optional<Step> narratedStep_;
    double age_ = 0;
    bool hasActed_ = false;
    bool mayFade_ = false;
    bool isFading_ = false;
};

}  // namespace lockstep::session
