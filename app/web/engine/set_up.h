// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and the view of a session::SetUpController.
#pragma once

#include <optional>

#include "web/engine/stage.h"

namespace lockstep::web {

class SetUpMode {
public:
    SetUpMode(Context& context, Stage& stage, Screen& screen);

    // Shows the run's own starting state, even if a draft was saved for it.
    void openAtStart();
    // The draft as a script, which is empty while Set up is closed.
    std::string draftScript() const;
    // Opens Set up with a script's header. Ignores one that is damaged or is about another topic.
    void restore(const std::string& draft);
    bool isAvailable() const;
    std::optional<msg::SetUp> view() const;

private:
    // Does nothing for a run that cannot be set up.
    void openWith(const Scenario& draft);

    Stage& stage_;
    std::optional<session::ReachQuestion> question_;
};

// Answers "Can this happen?". This blocks, so it is called in a worker.
msg::ReachAnswer searchForState(const msg::ReachQuestion& question, const Catalog& catalog,
                                const std::function<void(const std::string&)>& reportProgress);

}  // namespace lockstep::web
