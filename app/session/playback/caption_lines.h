// SPDX-License-Identifier: GPL-3.0-or-later
// The two lines below a playing run: a headline, and a second line for routine events. Each stays
// long enough to read, so some steps get no line. The event log has them all.
#pragma once

#include <map>

#include "session/playback/narration.h"
#include "session/playback/pacing.h"

namespace lockstep::session {

class CaptionLines {
public:
    // Shows a step at once, as after a step, a jump or an action.
    void show(const Beat& beat);
    // Playback has reached a step, which gets a line only if there is time to read it.
    void reach(const Beat& beat);
    void wait(double seconds);

    Step headline() const { return headline_; }
    // If this is the headline's own step, the second line explains the headline.
    Step detail() const { return detail_; }

    // `what` is the headline and `why` the second line, which `isBrief` limits to one sentence.
    Narration narrate(const Timeline& timeline, const lesson::View& view, Citations citations,
                      bool isBrief) const;
    // While a milestone's slow motion lasts, the headline is its cause: "D joins the ring."
    Narration narrateCause(const Timeline& timeline, const lesson::View& view, Citations citations,
                           bool isBrief) const;
    // For another run or branch.
    void forgetText() { narrations_.clear(); }

private:
    Narration narrationOf(const Timeline& timeline, Step step, Citations citations) const;

    Step headline_ = 0;
    Step detail_ = 0;
    double headlineAge_ = 0;
    double detailAge_ = 0;
    // Narrating an earlier step replays the run.
    mutable std::map<std::pair<Step, Citations>, Narration> narrations_;
    mutable std::size_t revision_ = 0;
};

}  // namespace lockstep::session
