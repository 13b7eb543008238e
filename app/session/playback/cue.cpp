// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/cue.h"

#include "lesson/stopwatch.h"

namespace lockstep::session {

double Cue::readingSeconds() const {
    constexpr double wordsPerSecond = 3;
    return 1 + static_cast<double>(lesson::countWords(sentence)) / wordsPerSecond;
}

std::string withoutEmphasis(std::string plain) {
    for (std::size_t at = 0; (at = plain.find("**", at)) != std::string::npos;)
        plain.erase(at, 2);
    return plain;
}

PlacedNotes notesOf(const Timeline& timeline) {
    PlacedNotes notes;
    const auto branches = std::ssize(timeline.branches());
    for (int branch = 0; branch < branches; ++branch) {
        for (const Step step : timeline.notedStepsOn(branch))
            for (Note& note : timeline.notesOn(branch, step))
                notes.push_back({branch, step, std::move(note)});
    }
    return notes;
}

Cue cueOfNote(const PlacedNotes& notes, std::size_t index) {
    const auto& [branch, step, note] = notes.at(index);
    Cue cue{Cue::Source::note, branch, step, note.time, note.text, note.options.reason};
    cue.eventStep = step;
    cue.options = note.options;
    cue.noteIndex = index;
    if (!note.options.subject.empty()) cue.subjects = {note.options.subject};
    std::vector<std::string>& hidden = cue.options.hidden;
    hidden.clear();
    for (std::size_t i = 0; i <= index; ++i) {
        const NoteOptions& options = notes[i].note.options;
        hidden.insert(hidden.end(), options.hidden.begin(), options.hidden.end());
        for (const std::string& name : options.shown)
            std::erase(hidden, name);
    }
    return cue;
}

}  // namespace lockstep::session
