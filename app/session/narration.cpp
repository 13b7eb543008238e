// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/narration.h"

#include <QCoreApplication>

namespace lockstep::session {

namespace {

QString say(const char* text) { return QCoreApplication::translate("Narration", text); }

}  // namespace

Narration narrate(const Moment& moment, Citations citations) {
    if (moment.step == 0) {
        return {
            say("This is how it begins."),
            moment.after->next()
                ? say("Take a step, press play, or click in the picture to see what you can do.")
                : say("Nothing happens by itself here: click in the picture to see what you can "
                      "do.")};
    }
    const Event* event = mainEvent(*moment.events);
    if (!event) return {QString::fromStdString(quietStep(moment)), {}};
    const Telling both = told(*event, moment.after->setup(), citations);
    return {QString::fromStdString(both.what), QString::fromStdString(both.why),
            static_cast<int>(moment.events->size()) - 1, event};
}

Narration narrate(const Timeline& timeline, Citations citations) {
    Narration narration = narrate(timeline.moment(), citations);
    for (const Break& found : timeline.currentBreaks()) {
        const InvariantSpec& promise =
            timeline.topic().info().invariants[static_cast<std::size_t>(found.invariant)];
        narration.what = say("A promise is broken: %1").arg(QString::fromStdString(found.summary));
        narration.why = QString::fromUtf8(promise.claim);
        narration.others = static_cast<int>(timeline.events().size());
        narration.breaksPromise = true;
        break;
    }
    return narration;
}

}  // namespace lockstep::session
