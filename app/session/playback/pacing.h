// SPDX-License-Identifier: GPL-3.0-or-later
// Turns a run into screen time. The window, the browser, videos and exported pages all play these
// beats, and tests can read them without a clock. Pacing never changes the simulation.
#pragma once

#include <limits>
#include <optional>
#include <set>
#include <vector>

#include "figures/animation.h"
#include "kernel/causes.h"
#include "kernel/step_trace.h"
#include "lesson/page_player.h"

namespace lockstep::session {

class Story;
struct Situation;

// No line of a caption is replaced sooner than this, unless it stops being true.
inline constexpr double readingSeconds = 1.2;
inline constexpr double milestoneSeconds = 2;
// A room needs longer than one reader does.
inline constexpr double projectedReadingSeconds = 2;
inline constexpr double projectedMilestoneSeconds = 3;
// While no message is in flight, nobody waits longer than this for a timer.
inline constexpr double longestWait = 1.6;

struct Pace {
    enum class Kind : std::uint8_t {
        guided,  // slows the deciding message, holds milestones, and hurries through routine
        steady,  // runs the simulated clock at an even rate
    };

    Kind kind = Kind::guided;
    // Simulated seconds per second on screen. For Guided, this is the topic's usual speed.
    double speed = 0.02;
    figures::StepTimer timeStep = nullptr;
    drawing::ItemId followed = {};
    bool isProjected = false;
    Step resumesAt = 0;  // the viewer has rested here, so the next action is not a repetition
    bool followsClock = false;          // see TopicFigures
    std::shared_ptr<Story> story = {};  // null where a lesson tells the story
};

// In rising order. From `repeated` on, a step is a headline, and from `action` on, Guided holds it.
enum class Importance : std::uint8_t {
    routine,   // a heartbeat
    plain,     // a vote
    repeated,  // one of many similar milestones or actions
    action,    // by the user or a script
    phase,     // a quorum, a flaw or a refusal decided something that is not a milestone
    familiar,  // a milestone like the last few
    milestone,
};

// The screen time of one step: the clock stands for `motion` and then for `hold`, and takes
// `travel` to reach the next step.
struct Beat {
    Step step = 0;
    Time time{};
    Time until{};
    Importance importance = Importance::routine;
    Step headline = 0;  // the step whose narration is the first line
    double hold = 0;
    double travel = 0;
    bool isSpotlit = false;     // during the hold, everything that did not take part is dimmed
    bool isExplaining = false;  // a message that leads to a decision is traveling
    double untilNextHeadline = 0;
    double motion = 0;         // the step's own animation, if it is slow
    bool isInExample = false;  // the clock runs slowly after it
    bool isByClock = false;    // otherwise, a user or a script chose the step
    int decisions = 1;         // each gets an equal share of the hold
    double decidedAt = 0;      // when its motion shows its main event
    // The first later step that is about the same subject, if any, and the time until then.
    Step supersededAt = 0;
    double trueSeconds = std::numeric_limits<double>::infinity();
    std::shared_ptr<const Situation> situation = {};  // see Story::at()
    bool beginsSituation = false;
};

// Plans a run one stretch at a time. A stretch begins at a milestone, so a step gets the same beat
// however it is reached. The timeline must outlive the pacer.
class Pacer {
public:
    Pacer(const Timeline& timeline, Pace pace) : timeline_(timeline), pace_(std::move(pace)) {}

    bool isFor(const Timeline& timeline) const { return &timeline == &timeline_; }
    // Both require step <= stepCount(). The first looks ahead, even past the end of the run.
    const Beat& at(Step step);
    // Cheaper, because the beat may lack `until` and its seconds.
    const Beat& untimedAt(Step step);

private:
    bool isCurrent();
    void jumpTo(Step step);
    void begin(Step step);
    bool extend();
    Beat classify(const TracedStep& step);
    bool isStoryMilestone(Beat& beat) const;
    void timeMotion(Beat& beat, const TracedStep& step, bool isAction);
    Importance importanceOfEvents(const TracedStep& step);

    const Timeline& timeline_;
    Pace pace_;
    int branch_ = 0;
    std::size_t revision_ = 0;
    std::set<Step> violations_;  // the first of each invariant
    std::uint32_t violatedInvariants_ = 0;
    std::vector<Mark> recentMarks_;
    Step headline_ = 0;

    std::optional<StepTrace> trace_;
    std::vector<Beat> beats_;
    std::optional<Beat> next_;  // begins the next stretch
    bool isComplete_ = false;
    bool isTimed_ = false;
    std::set<const EventKind*> heldKinds_;
    int phases_ = 0;
    int sameActions_ = 0;
    struct Examples {
        int left = 0;
        int stepsLeft = 0;           // in the current one
        drawing::ItemId first = {};  // its token
    };
    Examples examples_;
};

// The beats from one position of the current branch to a later one. The first is not held, because
// it is already on screen.
std::vector<Beat> beatsBetween(const Timeline& timeline, const lesson::RunPosition& from,
                               const lesson::RunPosition& to, Pace pace);

// Makes them last `seconds`. At the Guided pace, that is the time for routine traffic, and holds
// and deciding messages add at most 24 seconds, or 32 on a projector. Slow animations add up to 24.
void fitBeats(std::vector<Beat>& beats, const Pace& pace, double seconds);

// Holds each cause before the last, follows their messages, and skips everything else.
std::vector<Beat> beatsOfChain(const Timeline& timeline, const CausalChain& chain);

}  // namespace lockstep::session
