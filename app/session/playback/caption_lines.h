// SPDX-License-Identifier: GPL-3.0-or-later
// The two lines below a playing run: a headline, and its explanation or else a later event. A line
// appears when the picture shows its event, and leaves when it stops being true. An event that
// would not stay true for long enough to be read gets no line, but the event log has them all.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "session/playback/animation_clock.h"
#include "session/playback/narration.h"
#include "session/playback/pacing.h"
#include "session/playback/sentence_truth.h"

namespace lockstep::session {

// How far the current step has been shown. The default is its end.
struct StepProgress {
    const figures::StepTiming* timing = nullptr;  // until its motion has shown it
    double age = 0;                               // of that motion
    bool isBeforeSending = false;
    bool isFirstHold = false;       // of two
    std::optional<Time> time = {};  // on screen, if the picture follows the clock
};
StepProgress progressOf(const AnimationClock& clock);

// Every function that takes a timeline requires it to be at the latest step that was reached.
class CaptionLines {
public:
    // Shows a step at once, as after a step, a jump or an action.
    void show(const Beat& beat, const Timeline& timeline);
    // Playback has reached the next step, which the picture shows after `delay` seconds.
    void reach(const Beat& beat, const Timeline& timeline, double delay = 0);
    void wait(double seconds);

    // The steps of the lines; 0 if there is none. Without a later event, both are the headline's.
    Step headline() const {
        return tellsSituation_ && situationLine_ ? situationLine_->step : eventStep();
    }
    Step detail() const { return later_ && !tellsSituation_ ? later_->step : headline(); }
    // A situation that begins with the current step waits for that step's event to be told.
    bool tellsSituation(const Timeline& timeline, const StepProgress& progress) const;

    // `isBrief` limits the second line to one sentence.
    Narration narrate(const Timeline& timeline, const lesson::View& view, Citations citations,
                      bool isBrief, const StepProgress& progress = {}) const;
    // The index of the current step's event that is told at this point. Nothing before the first.
    std::optional<std::size_t> toldEvent(const Timeline& timeline,
                                         const StepProgress& progress) const;
    // For another run or branch.
    void forgetText();

private:
    struct Line {
        Line(Step lineStep, const Events& stepEvents, const Setup& setup);

        Step step;
        Events events;
        std::optional<std::size_t> event;  // the one that it tells
        SentenceTruth truth;
        bool isHeld = false;   // playback stopped for it
        bool explains = true;  // its own step lasts long enough to read its explanation
        double age = 0;        // negative until the picture shows it
        // Narrating an earlier step replays the run, so the text is kept until it is edited.
        mutable std::map<Citations, Narration> texts = {};
        mutable std::size_t revision = 0;

        bool survives(const Timeline& timeline) const;
        const Narration& keptText(const Timeline& timeline, Citations citations) const;
        void keepTexts(const Timeline& timeline) const;
        Narration narrate(const Timeline& timeline, Citations citations) const;
    };

    Step eventStep() const { return headline_ ? headline_->step : 0; }
    void followSituation(const Beat& beat, const Timeline& timeline);
    Narration narrateSituation(const Timeline& timeline, Citations citations) const;
    void place(Line line);
    bool headlineHoldsAt(const Timeline& timeline, Time time) const;

    // While a situation is told, it takes both lines, and routine events are only in the log.
    std::shared_ptr<const Situation> situation_;
    std::optional<Line> situationLine_;  // of the step that began it
    bool tellsSituation_ = false;
    std::optional<Line> headline_;
    std::optional<Line> later_;
    std::optional<Line> pending_;   // until the picture shows it
    std::optional<Line> previous_;  // the headline before a step that is held
    // A copy of the current step's world, whose clock follows the picture.
    mutable std::shared_ptr<AnyWorld> waitingWorld_;
};

}  // namespace lockstep::session
