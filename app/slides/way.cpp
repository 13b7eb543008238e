// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/way.h"

#include <algorithm>
#include <cmath>

#include "figures/spotlight.h"
#include "lesson/stopwatch.h"
#include "session/playback/animation_clock.h"
#include "session/playback/caption_lines.h"

namespace lockstep::slides {
namespace {

class WayBuilder {
public:
    WayBuilder(const Slide& from, const Slide& to, session::Pace pace, int samplesPerSecond)
        : from_(from), to_(to), pace_(std::move(pace)), sampleSeconds_(1.0 / samplesPerSecond) {}

    void addBeat(session::Beat beat) {
        beat.headline = std::max(beat.headline, from_.at.step);
        animate(beat.step, beat.motion > 0);
        if (way_.empty()) {
            lines_.show(beat, *to_.run);
            lines_.wait(session::milestoneSeconds);  // the first slide has been on screen a while
        } else {
            lines_.reach(beat, *to_.run, beat.motion > 0 ? 0 : clock_.secondsUntilShown());
        }
        Passage passage{{to_.at.branch, beat.step, beat.time},
                        beat.time,
                        beat.motion,
                        beat.isSpotlit && !beat.beginsSituation};
        passage.instant.isBeforeSending =
            beat.hold > 0 && beat.importance >= session::Importance::action;
        if (beat.motion > 0) add(passage);
        passage.seconds = beat.hold / beat.decisions;
        for (int decision = 1; beat.hold > 0 && decision <= beat.decisions; ++decision) {
            isFirstHold_ = decision < beat.decisions;
            add(passage);
        }
        add({passage.at, beat.until, beat.travel});
    }

    // Every token arrives before the next slide, which is a still picture.
    std::vector<Passage> finish() {
        const Step last = to_.at.step;
        const bool isSlow = pace_.kind == session::Pace::Kind::guided;
        animate(last, isSlow);
        session::Beat beat{last};
        beat.headline = last;
        if (clock_.isMoving()) {
            beat.motion = clock_.slowSecondsLeft();
            lines_.reach(beat, *to_.run);
            add({to_.at, to_.at.time, clock_.secondsLeft()});
        } else if (isSlow && hasEarlierDecision()) {
            lines_.show(beat, *to_.run);
            isFirstHold_ = true;
            Passage hold{to_.at, to_.at.time, session::milestoneSeconds, true};
            hold.instant.isBeforeSending = true;
            add(std::move(hold));
        }
        return std::move(way_);
    }

private:
    // The next slide tells only its step's main event, so a decision before that needs a hold.
    bool hasEarlierDecision() const {
        const Timeline& run = *to_.run;
        if (!to_.isNarration || run.step() == from_.at.step ||
            to_.at.time != run.timeAt(run.step()))
            return false;
        const std::vector<const Event*> decisions = session::decisionsOf(run.events(), run.world());
        return decisions.size() > 1 && decisions.front() != mainEvent(run.events());
    }

    // Moves the run to the step, and starts its motion unless it has been on screen before.
    void animate(Step step, bool isSlow) {
        Timeline& run = *to_.run;
        if (step == run.step() + 1) run.forward();
        if (step != run.step()) run.seek(step);
        if (!pace_.timeStep || step <= animated_) return;
        animated_ = step;
        clock_.reach(step, run.time(), run.events(), pace_.timeStep(run.events(), run.world()),
                     isSlow);
    }

    void narrate(Passage& passage) const {
        passage.instant.time = passage.at.time;
        passage.instant.isNarrated = lines_.detail() == passage.at.step;
        session::StepProgress progress = progressOf(clock_);
        progress.isBeforeSending = passage.instant.isBeforeSending;
        progress.isFirstHold = isFirstHold_;
        if (pace_.followsClock) progress.time = passage.at.time;
        if (const auto told = isFirstHold_ ? lines_.toldEvent(*to_.run, progress) : std::nullopt)
            passage.instant.firstDecision = to_.run->events()[*told].kind;
        session::Narration& caption = passage.caption;
        caption = lines_.narrate(*to_.run, to_.view, Citations::omit, true, progress);
        passage.keepsTitle = caption.step == from_.at.step && !caption.what.empty();
        if (!passage.keepsTitle || from_.isNarration) return;
        caption.what.clear();
        caption.event = nullptr;
        if (lines_.detail() <= from_.at.step) caption.why.clear();
    }

    // Cuts the passage into samples for as long as tokens move, or text follows the clock.
    void add(Passage rest) {
        constexpr double clockSampleSeconds = 0.2;
        const bool followsClock = pace_.followsClock && rest.until > rest.at.time;
        while (clock_.isMoving() || followsClock) {
            Passage sample = rest;
            sample.seconds = clock_.isMoving() ? sampleSeconds_ : clockSampleSeconds;
            if (rest.seconds <= sample.seconds) break;
            const auto span = static_cast<double>((rest.until - rest.at.time).count());
            sample.until =
                rest.at.time + Duration(std::llround(span * sample.seconds / rest.seconds));
            rest.at.time = sample.until;
            rest.seconds -= sample.seconds;
            append(std::move(sample));
        }
        append(std::move(rest));
    }

    // A passage that is shorter than a video frame gives its time to the next one.
    void append(Passage passage) {
        constexpr double shortest = 1.0 / 30;
        passage.animation = clock_.animation();
        narrate(passage);
        clock_.wait(passage.seconds);
        lines_.wait(passage.seconds);
        if (way_.size() > 1 && way_.back().seconds < shortest) {
            passage.seconds += way_.back().seconds;
            way_.pop_back();
        }
        way_.push_back(std::move(passage));
    }

    const Slide& from_;
    const Slide& to_;
    session::Pace pace_;
    double sampleSeconds_;
    Step animated_ = from_.at.step;
    bool isFirstHold_ = false;
    session::CaptionLines lines_;
    session::AnimationClock clock_;
    std::vector<Passage> way_;
};

}  // namespace

std::vector<Passage> wayBetween(const Slide& from, const Slide& to, const session::Pace& pace,
                                int samplesPerSecond) {
    const bool leadsThere =
        from.run == to.run && to.hasDiagram() && from.at.branch == to.at.branch && from.at < to.at;
    if (!leadsThere) return {};
    Timeline& run = *to.run;
    lesson::moveTo(run, to.at);
    std::vector<session::Beat> beats = session::beatsBetween(run, from.at, to.at, pace);
    if (pace.kind == session::Pace::Kind::guided)
        fitBeats(beats, pace, lesson::secondsToShow(beats.size(), to.at.time > from.at.time));

    WayBuilder builder(from, to, pace, samplesPerSecond);
    for (const session::Beat& beat : beats)
        builder.addBeat(beat);
    std::vector<Passage> way = builder.finish();
    lesson::moveTo(run, to.at);
    return way;
}

Slide slideOf(const Passage& passage, const Slide& from, const Slide& to) {
    const session::Narration& caption = passage.caption;
    const bool isUnchanged = from.isNarration
                                 ? passage.at.step == from.at.step && caption.what == from.title
                                 : caption.why.empty();
    const bool showsFrom = passage.keepsTitle && isUnchanged && from.hasDiagram() &&
                           (to.isNarration || passage.at == from.at);
    const std::string& headline =
        passage.keepsTitle && !from.isNarration ? from.title : caption.what;
    const bool hasHeadline = !passage.keepsTitle || to.isNarration;
    Slide slide = showsFrom ? from : slideOnTheWay(to, hasHeadline ? headline : "", caption.why);
    slide.title = headline;
    slide.at = passage.at;
    slide.state.animation = passage.animation;
    slide.state.instant = passage.instant;
    lesson::moveTo(*slide.run, slide.at);
    return passage.isSpotlit ? withSpotlight(std::move(slide)) : slide;
}

Slide withSpotlight(Slide slide) {
    lesson::moveTo(*slide.run, slide.at);
    slide.state.spotlight = figures::spotlightOn(slide.run->moment());
    return slide;
}

}  // namespace lockstep::slides
