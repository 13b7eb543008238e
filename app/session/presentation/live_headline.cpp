// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/presentation/live_headline.h"

#include <utility>

#include "session/playback/milestone_text.h"

namespace lockstep::session {
namespace {

constexpr double headlineFadeSeconds = 0.2;

}  // namespace

double LiveHeadline::opacity() const { return isFading_ ? age_ / headlineFadeSeconds : 1; }

Headline LiveHeadline::scenarioLine() const {
    const SandboxController& sandbox = simulation_.sandbox;
    const Timeline& timeline = simulation_.run.timeline();
    // After a change, a name such as "Round robin" may no longer be true.
    if (const auto index = sandbox.scenario(); index && sandbox.isUnchangedScenario(timeline))
        return {sandbox.content().scenarios[*index].name};
    return {timeline.topic().info().title};
}

Headline LiveHeadline::lineFor(const Narration& narration) const {
    return {milestoneText(narration, simulation_.run.timeline()).headline, inkOf(narration)};
}

void LiveHeadline::follow(bool fades) {
    if (!simulation_.run.hasTimeline()) return;
    mayFade_ = fades;
    const bool hasActed = std::exchange(hasActed_, false);
    if (simulation_.playback.isPlaying() && !hasActed && !shown_.text.empty()) {
        followPlayback();
        if (age_ >= projectedReadingSeconds) showWanted();
        return;
    }
    // Someone who takes a single step wants to read about it, even if it is routine.
    const Timeline& timeline = simulation_.run.timeline();
    const bool isStepped =
        hasActed || simulation_.playback.isStepping() || !timeline.currentBreaks().empty();
    const Step latest = isStepped ? 0 : simulation_.playback.currentBeat().headline;
    const Narration narration =
        unlessHidden(latest > 0 ? narrateStep(timeline, latest, Citations::omit)
                                : narrate(timeline, Citations::omit),
                     simulation_.flow.view());
    const bool isStart = timeline.step() == 0 && !narration.breaksPromise;
    wanted_ = isStart ? scenarioLine() : lineFor(narration);
    narratedStep_.reset();
    showWanted();
}

void LiveHeadline::followPlayback() {
    const Beat beat = simulation_.playback.currentBeat();
    const lesson::View view = simulation_.flow.view();
    const bool isOwn = beat.headline == beat.step;
    const bool isHeld = beat.importance >= Importance::action || beat.motion >= readingSeconds / 2;
    if (!isHeld && beat.untilNextHeadline < projectedReadingSeconds) return;
    if (beat.headline == 0 || (isOwn && !isHeld && beat.importance < Importance::repeated)) {
        wanted_ = scenarioLine();
    } else if (isOwn && beat.isSpotlit && beat.motion >= projectedReadingSeconds) {
        // A milestone's slow motion shows its cause first.
        wanted_ = lineFor(simulation_.playback.narration(view, true));
    } else if (std::exchange(narratedStep_, beat.headline) != beat.headline) {
        const Timeline& timeline = simulation_.run.timeline();
        wanted_ =
            lineFor(unlessHidden(narrateStep(timeline, beat.headline, Citations::omit), view));
    }
}

bool LiveHeadline::showWanted() {
    if (wanted_.text == shown_.text) return false;
    // While a key repeats, a fade would never finish.
    isFading_ = mayFade_ && !isFading_ && !shown_.text.empty();
    // The opening line does not delay the first event.
    age_ = shown_.text.empty() ? projectedReadingSeconds : 0;
    shown_ = wanted_;
    return true;
}

bool LiveHeadline::tick(double seconds) {
    age_ += seconds;
    if (std::exchange(isFading_, isFading_ && age_ < headlineFadeSeconds)) return true;
    return (age_ >= projectedReadingSeconds || !simulation_.playback.isPlaying()) && showWanted();
}

}  // namespace lockstep::session
