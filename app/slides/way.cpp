// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/way.h"

#include <cmath>

#include "session/playback/cue_table.h"
#include "session/playback/motion.h"

namespace lockstep::slides {
namespace {

class WayBuilder {
public:
    WayBuilder(Timeline& run, const session::Pace& pace, int samplesPerSecond, bool followsClock)
        : run_(run),
          pace_(pace),
          sampleSeconds_(1.0 / samplesPerSecond),
          followsClock_(followsClock) {}

    // Every token arrives before the picture rests.
    void addLeg(const lesson::RunPosition& from, const session::Cue& to) {
        const std::vector<session::Beat> beats =
            pace_.kind == session::Pace::Kind::guided
                ? session::guidedBeats(run_, from.step, from.time, to, pace_)
                : session::evenBeats(run_, from.step, from.time, to, pace_);
        for (const session::Beat& beat : beats) {
            if (beat.step > from.step) animate(beat);
            const lesson::RunPosition at{to.branch, beat.step, beat.time};
            if (beat.motion > 0) add({at, beat.time, beat.motion});
            if (beat.travel > 0 || way_.empty()) add({at, beat.until, beat.travel});
        }
        if (clock_.isMoving()) add({{to.branch, to.step, to.time}, to.time, clock_.secondsLeft()});
        clock_.clear();
    }

    void addRest(const session::Cue& cue, bool isTold) {
        constexpr double silentSeconds = 0.4;
        Passage& rest = way_.emplace_back(Passage{{cue.branch, cue.step, cue.time}, cue.time});
        rest.seconds = isTold ? cue.readingSeconds() : silentSeconds;
        rest.instant = instantOf(cue);
        if (isTold) rest.cue = cue;
    }

    std::vector<Passage> take() { return std::move(way_); }

private:
    void animate(const session::Beat& beat) {
        if (!pace_.timeStep) return;
        beat.step == run_.step() + 1 ? void(run_.forward()) : run_.seek(beat.step);
        clock_.reach(beat.step, run_.time(), run_.events(),
                     pace_.timeStep(run_.events(), run_.world()), beat.motion > 0);
    }

    // Cuts the passage into samples for as long as tokens move, or text follows the clock.
    void add(Passage rest) {
        constexpr double clockSampleSeconds = 0.2;
        const bool followsClock = followsClock_ && rest.until > rest.at.time;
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
        passage.instant = {.isNarrated = false, .time = passage.at.time};
        clock_.wait(passage.seconds);
        if (way_.size() > 1 && way_.back().seconds < shortest) {
            passage.seconds += way_.back().seconds;
            way_.pop_back();
        }
        way_.push_back(std::move(passage));
    }

    Timeline& run_;
    const session::Pace& pace_;
    double sampleSeconds_;
    bool followsClock_;
    session::AnimationClock clock_;
    std::vector<Passage> way_;
};

// The cues on which Play rests before it reaches the slide's own.
std::vector<session::Cue> restsBefore(const Slide& from, const Slide& to,
                                      session::CueTable& table) {
    if (!to.cue) return session::stopsBetween(table, from.at.step, to.at.step, false);
    std::vector<session::Cue> rests =
        session::stopsBetween(table, from.at.step, to.at.step + 1, true);
    std::erase_if(rests, [&](const session::Cue& cue) {
        const bool isEarlier = cue.step < to.at.step || (cue.isFirstOfTwo && to.cue->event);
        return !isEarlier || cue.sentence == to.cue->sentence || !lesson::fitsCallout(cue.sentence);
    });
    return rests;
}

}  // namespace

std::vector<Passage> wayBetween(const Slide& from, const Slide& to, const session::Pace& pace,
                                int samplesPerSecond, bool followsClock) {
    const bool leadsThere =
        from.run == to.run && to.hasDiagram() && from.at.branch == to.at.branch && from.at < to.at;
    if (!leadsThere || (to.cue && to.cue->options.startsOver)) return {};
    Timeline& run = *to.run;
    lesson::moveTo(run, to.at);
    // Between a lesson's slides, only the author speaks.
    session::CueTable own(run, lesson::builtInSandbox(run.topic().info().id),
                          to.cue && !to.cues ? session::notesOf(run) : session::PlacedNotes());
    std::vector<session::Cue> stops;
    if (pace.kind == session::Pace::Kind::guided)
        stops = restsBefore(from, to, to.cues ? *to.cues : own);
    WayBuilder builder(run, pace, samplesPerSecond, followsClock);
    lesson::RunPosition at = from.at;
    for (const session::Cue& stop : stops) {
        builder.addLeg(at, stop);
        builder.addRest(stop, to.cue.has_value());
        at = {stop.branch, stop.step, stop.time};
    }
    session::Cue end = to.cue.value_or(session::Cue{.eventStep = to.at.step});
    std::tie(end.branch, end.step, end.time) = std::tie(to.at.branch, to.at.step, to.at.time);
    builder.addLeg(at, end);
    lesson::moveTo(run, to.at);
    std::vector<Passage> way = builder.take();
    // A symbol or a lane arrives with its sentence.
    for (Passage& passage : way) {
        if (passage.cue.source == session::Cue::Source::note || !from.cue) continue;
        passage.cue.options.hidden = from.cue->options.hidden;
        passage.cue.options.lane = from.cue->options.lane;
    }
    return way;
}

Slide slideOf(const Passage& passage, const Slide& to) {
    Slide slide = slideOnTheWay(to);
    if (to.cue) slide.cue = passage.cue;
    slide.title = passage.cue.plainSentence();
    slide.at = passage.at;
    slide.state.animation = passage.animation;
    slide.state.instant = passage.instant;
    lesson::moveTo(*slide.run, slide.at);
    return slide;
}

}  // namespace lockstep::slides
