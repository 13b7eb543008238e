// SPDX-License-Identifier: GPL-3.0-or-later
// The cues of a run's current branch, compiled as far as they are needed.
#pragma once

#include <span>
#include <tuple>

#include "session/playback/cue_scheduler.h"

namespace lockstep::session {

// One row for each cue: its step, time, source, subject and sentence.
std::string cueTableText(std::span<const Cue> cues);

// It never changes the timeline. What it returns is valid until the next call.
class CueTable {
public:
    // The timeline and the content must outlive the table.
    CueTable(const Timeline& timeline, const lesson::Sandbox& content, PlacedNotes notes)
        : timeline_(timeline), content_(content), notes_(std::move(notes)) {}
    // With the topic's built-in file, and the timeline's own notes.
    explicit CueTable(const Timeline& timeline);
    CueTable(const CueTable&) = delete;
    CueTable& operator=(const CueTable&) = delete;

    const lesson::Sandbox& content() const { return content_; }
    const PlacedNotes& notes() const { return notes_; }

    // The cues that come to rest from step `first` to step `last`, both included. After a long
    // jump, cues and situations start a few thousand steps before `first`. Past the end of the
    // branch, they follow what the clock would do.
    std::span<const Cue> between(Step first, Step last);
    // The same from `first` on, up to at least one cue after that step, unless none comes soon.
    std::span<const Cue> ahead(Step first);
    // For the timeline's current step. Someone who steps wants to read about that step. After a
    // jump, the situation says more.
    Cue here(Time time, bool isStepping);
    // The situation that begins at this step, or else the latest that still lasts. May be null.
    SituationPointer situationAt(Step step);
    SituationPointer situationBeginningAt(Step step);

private:
    void startNear(Step step);
    std::span<const Cue> known(Step first, Step last) const;

    const Timeline& timeline_;
    const lesson::Sandbox& content_;
    PlacedNotes notes_;
    std::optional<CueScheduler> scheduler_;
    Step origin_ = 0;
    std::tuple<int, std::size_t, std::size_t> version_;  // branch, revision, steps by hand
};

// The cues strictly between two steps. Where they are not told, a short recording pauses briefly on
// the last few, and a long one on none.
std::vector<Cue> stopsBetween(CueTable& table, Step after, Step before, bool areTold);

}  // namespace lockstep::session
