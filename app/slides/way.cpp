// SPDX-License-Identifier: GPL-3.0-or-later
#include "slides/way.h"

#include "lesson/stopwatch.h"
#include "session/caption_lines.h"

namespace lockstep::slides {
namespace {

// A passage that is shorter than a video frame gives its time to the next one.
void addPassage(std::vector<Passage>& way, Passage passage) {
    constexpr double shortest = 1.0 / 30;
    if (way.size() > 1 && way.back().seconds < shortest) {
        passage.seconds += way.back().seconds;
        way.pop_back();
    }
    way.push_back(std::move(passage));
}

}  // namespace

std::vector<Passage> wayBetween(const Slide& from, const Slide& to, session::Pace pace) {
    const bool leadsThere =
        from.run == to.run && to.hasDiagram() && from.at.branch == to.at.branch && from.at < to.at;
    if (!leadsThere) return {};
    Timeline& run = *to.run;
    lesson::moveTo(run, to.at);
    std::vector<session::Beat> beats = session::beatsBetween(run, from.at, to.at, pace);
    if (pace.kind == session::Pace::Kind::guided)
        fitBeats(beats, pace.kind, lesson::secondsToShow(beats.size(), to.at.time > from.at.time));

    std::vector<Passage> way;
    session::CaptionLines lines;
    for (session::Beat beat : beats) {
        beat.headline = std::max(beat.headline, from.at.step);
        way.empty() ? lines.show(beat) : lines.reach(beat);
        // The first slide has been on screen for a while.
        if (way.empty()) lines.wait(session::milestoneSeconds);
        lines.wait(beat.hold + beat.travel);

        Passage passage{{to.at.branch, beat.step, beat.time}, beat.time, beat.hold, beat.isSpotlit};
        if (lines.detail() > from.at.step) {
            const session::Narration caption = lines.narrate(run, to.view, Citations::omit, true);
            if (lines.headline() > from.at.step) passage.headline = caption.what;
            passage.detail = caption.why;
        }
        if (beat.hold > 0) addPassage(way, passage);
        passage.until = beat.until;
        passage.seconds = beat.travel;
        passage.isSpotlit = false;
        addPassage(way, std::move(passage));
    }
    return way;
}

}  // namespace lockstep::slides
