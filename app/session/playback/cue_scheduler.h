// SPDX-License-Identifier: GPL-3.0-or-later
// Replays a run on a copy of its world, and chooses its cues. Notes, violations, answers,
// situations, actions and events all propose cues here, in that order of priority.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "session/playback/cue.h"
#include "session/playback/situation.h"

namespace lockstep::session {

// For this many steps after its first event, a cue can still take in parallel messages.
inline constexpr Step cueSettlingSteps = 40;

class CueScheduler {
public:
    // Starts after the step `origin`. The arguments must outlive the scheduler, and the timeline
    // must stay on its branch.
    CueScheduler(const Timeline& timeline, const lesson::Sandbox& content, const PlacedNotes& notes,
                 Step origin);

    // Past the end of the branch, it reads what the clock would do. False if nothing is due.
    bool readStep();
    Step step() const { return step_; }
    const std::vector<Cue>& cues() const { return cues_; }
    // Null if there is none, or if the step has not been read.
    SituationPointer situationAt(Step step) const {
        return step_ - step < situations_.size() ? situations_.rbegin()[step_ - step] : nullptr;
    }
    // The invariants that the branch violated when it was first read, as bits.
    std::uint32_t violated() const { return violated_; }
    // A note or an answer is certain to come, and nothing else is told until then.
    bool isWaiting() const { return awaited_ || (isAuthored_ && nextNote_ < notesAhead_.size()); }

private:
    struct AwaitedAnswer {
        const lesson::Sandbox::Answer* spec;
        Situation situation;
        Time deadline;
        script::FactList before;
    };
    // The events that the last cue tells, which later ones may join.
    struct Wave {
        Events events;
        Step origin = 0;  // the step that sent their messages
        Step began = 0;
        Time restsAt{};
    };

    WorldFacts facts() const { return {*world_, timeline_.topic().info(), step_}; }
    bool isTrue(const Event& event) const;
    void addNotes();
    void schedule(const SituationPointer& begun, bool isAction);
    void add(Cue&& cue);
    bool addAnswer(bool isIdle);
    bool addAction(const SituationPointer& begun);
    bool addEvents(const SituationPointer& begun);
    void addEvent(const Event& event, Cue::Source source);
    bool joinsLastCue(const Event& event, Cue::Source source) const;
    bool isWorthTelling(const Event& event);
    Step senderOf(const Event& event) const;
    void restInFlight(const Event& event, Wave wave);
    void letMessagesFly();

    const Timeline& timeline_;
    const lesson::Sandbox& content_;
    const PlacedNotes& notes_;
    std::vector<std::size_t> notesAhead_;  // those on the way to the branch's end
    std::size_t nextNote_ = 0;
    bool isAuthored_ = true;
    std::map<Step, Break> violations_;  // the first of each invariant
    std::uint32_t violated_ = 0;
    SituationFinder finder_;

    Step step_;
    std::unique_ptr<AnyWorld> world_;
    Events events_;
    std::vector<MessageId> sentSoFar_;  // before each step since the origin

    std::vector<Cue> cues_;
    std::vector<SituationPointer> situations_;  // after each step since the origin
    std::optional<AwaitedAnswer> awaited_;
    Wave wave_;
    struct Told {
        lesson::Sandbox::EventEntry::Telling telling = {};
        int times = 0;
        std::optional<Step> wave = {};
    };
    std::map<const EventKind*, Told> told_;
};

}  // namespace lockstep::session
