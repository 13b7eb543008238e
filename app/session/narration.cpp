// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/narration.h"

#include <string_view>

namespace lockstep::session {

Narration narrate(const Moment& moment) {
    if (moment.step == 0) {
        return {
            "This is how it begins.",
            moment.after->next()
                ? "Take a step, press play, or click in the picture to see what you can do."
                : "Nothing happens by itself here: click in the picture to see what you can do."};
    }
    const Event* event = mainEvent(*moment.events);
    if (!event) return {quietStep(moment), {}};
    const Telling both = told(toText(*event, moment.after->setup()));
    return {both.what, both.why, static_cast<int>(moment.events->size()) - 1, event};
}

Narration narrate(const Timeline& timeline) {
    Narration narration = narrate(timeline.moment());
    for (const Break& found : timeline.currentBreaks()) {
        const InvariantSpec& promise =
            timeline.topic().info().invariants[static_cast<std::size_t>(found.invariant)];
        narration.what = "A promise is broken: " + told(found.explanation).what;
        narration.why = promise.claim;
        narration.others = static_cast<int>(timeline.events().size());
        narration.breaksPromise = true;
        break;
    }
    return narration;
}

std::string withoutCitations(std::string sentence) {
    for (const std::string_view opening : {" (§", " (dissertation", " (Figure", " (section"}) {
        for (auto at = sentence.find(opening); at != std::string::npos;
             at = sentence.find(opening, at)) {
            const auto end = sentence.find(')', at);
            if (end == std::string::npos) break;
            sentence.erase(at, end + 1 - at);
        }
    }
    return sentence;
}

}  // namespace lockstep::session
