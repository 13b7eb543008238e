// SPDX-License-Identifier: GPL-3.0-or-later
// A question's hints. The author's comes first. An `observe` question is meant to be answered from
// the diagram, which hides what it asks about, so its last hint shows those values.
#pragma once

#include "session/task/task_state.h"

namespace lockstep::session {

inline const PageScreens::Text& diagramHint() {
    static const PageScreens::Text hint = [] {
        lesson::Node sentence;
        sentence.text = "The diagram no longer hides what this question asks about.";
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
    if (ask.role != lesson::AskRole::observe || !screens.question() || shown == &diagramHint())
        return nullptr;
    // An author who lists facts has decided what the student should see.
    const lesson::View& view = screens.question()->view;
    const bool isDecided = !ask.hiddenFacts.empty() || !ask.shownFacts.empty();
    return isDecided || view.hidesInvariants || view.askedFacts.empty() ? nullptr : &diagramHint();
}

}  // namespace lockstep::session
