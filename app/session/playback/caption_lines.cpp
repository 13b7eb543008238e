// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/playback/caption_lines.h"

#include <utility>

namespace lockstep::session {

void CaptionLines::show(const Beat& beat) {
    headline_ = beat.headline;
    detail_ = beat.step;
    headlineAge_ = detailAge_ = 0;
}

void CaptionLines::reach(const Beat& beat) {
    constexpr double longReadingSeconds = 3;
    if (beat.motion + beat.hold >= readingSeconds - 1e-9) return show(beat);
    if (beat.untilNextHeadline < readingSeconds) return;
    if (beat.headline != headline_) {
        if (headlineAge_ < readingSeconds) return;
        show(beat);
        detail_ = headline_;
        return;
    }
    // A headline's explanation is long, and a heartbeat is no reason to replace anything soon.
    const bool waitsLong = detail_ == headline_ || beat.importance == Importance::routine;
    if (detailAge_ < (waitsLong ? longReadingSeconds : readingSeconds)) return;
    detail_ = beat.step;
    detailAge_ = 0;
}

void CaptionLines::wait(double seconds) {
    headlineAge_ += seconds;
    detailAge_ += seconds;
}

Narration CaptionLines::narrationOf(const Timeline& timeline, Step step,
                                    Citations citations) const {
    if (step == timeline.step()) return session::narrate(timeline, citations);
    if (std::exchange(revision_, timeline.revision()) != timeline.revision()) narrations_.clear();
    std::erase_if(narrations_, [this](const auto& known) {
        return known.first.first != headline_ && known.first.first != detail_;
    });
    const auto [known, isNew] = narrations_.try_emplace({step, citations});
    if (isNew) known->second = narrateStep(timeline, step, citations);
    return known->second;
}

Narration CaptionLines::narrate(const Timeline& timeline, const lesson::View& view,
                                Citations citations, bool isBrief) const {
    Narration lines = unlessHidden(narrationOf(timeline, headline_, citations), view);
    if (detail_ != headline_) {
        const Narration detail = unlessHidden(narrationOf(timeline, detail_, citations), view);
        lines.why = isBrief || detail.why.empty() ? detail.what : detail.what + ' ' + detail.why;
    }
    return lines;
}

Narration CaptionLines::narrateCause(const Timeline& timeline, const lesson::View& view,
                                     Citations citations, bool isBrief) const {
    Narration result = narrate(timeline, view, citations, isBrief);
    if (headline_ != timeline.step() || result.breaksPromise || !result.event ||
        result.event->kind->weight != Weight::milestone)
        return result;
    const Event& cause = timeline.events().front();
    if (&cause == result.event) return result;
    const Events alone{cause};
    Moment moment = timeline.moment();
    moment.events = &alone;
    result = session::narrate(moment, citations);
    result.event = &cause;
    return unlessHidden(std::move(result), view);
}

}  // namespace lockstep::session
