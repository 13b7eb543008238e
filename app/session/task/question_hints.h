// SPDX-License-Identifier: GPL-3.0-or-later
// A question's hints. The author's comes first. An `observe` question is meant to be answered from
// the diagram, which hides what it asks about, so its last hint shows those values.
#pragma once

#include "session/task/task_state.h"

namespace lockstep::session {

inline const PageScreens::Text& diagramHint() {
    static const PageScreens::Text hint = [] {
        lesson::Node sentence;
        sentence.text = "The diagram now shows the values that this question is about.";
        lesson::Node paragraph;
        paragraph.kind = lesson::NodeKind::paragraph;
        paragraph.children = {sentence};
        return PageScreens::Text{paragraph};
    }();
    return hint;
}

// The hint that follows the one that is shown, or null.
inline const PageScreens::Text* nextQuestionHint(const PageScreens& screens,
                                                 const PageScreens::Text* shown) {
    const lesson::Ask& ask = *screens.ask();
    if (!shown && !ask.hint.empty()) return &ask.hint;
    const bool hidesObservation = ask.role == lesson::AskRole::observe && screens.question() &&
                                  !screens.question()->view.askedFacts.empty();
    return hidesObservation && shown != &diagramHint() ? &diagramHint() : nullptr;
}

}  // namespace lockstep::session
