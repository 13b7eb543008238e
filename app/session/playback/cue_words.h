// SPDX-License-Identifier: GPL-3.0-or-later
// Puts an event, a situation or a step into the words of a cue. The caller sets its position.
#pragma once

#include "session/playback/cue.h"
#include "session/playback/situation.h"

namespace lockstep::session {

// `related` has the events that its sentence may also name. `before` names a message that is gone.
Cue cueOfEvent(const Event& event, const Events& related, const AnyWorld& world,
               const lesson::Sandbox& content, const AnyWorld* before = nullptr);
// Without `sentences`, it has the situation's own.
Cue cueOfSituation(const SituationPointer& situation, const AnyWorld& world,
                   const std::vector<lesson::Reference>* sentences = nullptr);
Cue cueOfViolation(const Break& violation, const Timeline& timeline, const Events& events);
// What a step did, even if it violates an invariant. The default content is the topic's own file.
Cue cueOfMoment(const Moment& moment, const lesson::Sandbox* content = nullptr);
// The step that the timeline is at, with its position. A violation goes before its events.
Cue cueOfStep(const Timeline& timeline, const lesson::Sandbox& content);

}  // namespace lockstep::session
