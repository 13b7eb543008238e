// SPDX-License-Identifier: GPL-3.0-or-later
// A cue is the picture on which a stretch of a run comes to rest, one sentence, and its subject.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "drawing/ink.h"
#include "kernel/timeline.h"

namespace lockstep::session {

struct Situation;

inline constexpr std::size_t maxCueWords = 24;

// Without the marks around new terms.
std::string withoutEmphasis(std::string plain);

struct Cue {
    // In rising priority. A `step` is not in the table: it is whatever step the user has moved to.
    enum class Source : std::uint8_t { step, event, action, situation, answer, violation, note };

    Source source = Source::step;
    int branch = 0;
    Step step = 0;
    Time time{};                // may be after the step, with messages in flight
    std::string sentence = {};  // a new term is marked as **term**
    std::string reason = {};
    std::string label = {};                  // for the timeline
    std::vector<std::string> subjects = {};  // the first of these items that the diagram has
    drawing::Ink ink = drawing::Ink::text;

    std::optional<Event> event = {};
    Step eventStep = 0;
    bool isBeforeSending = false;  // the picture rests before the step's messages leave
    bool isFirstOfTwo = false;     // another decision of the same step follows
    bool answersAction = false;    // an action whose sentence already tells its effect
    std::shared_ptr<const Situation> situation = {};

    // For a note. `hidden` lists all the notation that is hidden by now.
    NoteOptions options = {};
    std::size_t noteIndex = 0;

    // How long Play rests on it.
    double readingSeconds() const;
    std::string plainSentence() const { return withoutEmphasis(sentence); }
};

struct PlacedNote {
    int branch = 0;
    Step step = 0;
    Note note;
};
// In the order of the script.
using PlacedNotes = std::vector<PlacedNote>;

PlacedNotes notesOf(const Timeline& timeline);
Cue cueOfNote(const PlacedNotes& notes, std::size_t index);

}  // namespace lockstep::session
