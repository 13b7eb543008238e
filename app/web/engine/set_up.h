// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and the JSON of a session::SetUpController.
#pragma once

#include <optional>

#include "web/engine/stage.h"

namespace lockstep::web {

class SetUpMode {
public:
    SetUpMode(Stage& stage, Commands& commands);

    // Does nothing for a run that cannot be set up.
    void open();
    // Adds to the sandbox's view, and replaces what differs while Set up is open.
    void addTo(Json& view) const;

private:
    Stage& stage_;
    std::optional<session::ReachQuestion> question_;
};

// Answers "Can this happen?". This blocks, so it is called in a worker.
Json searchForState(const Json& question, const Catalog& catalog,
                    const std::function<void(const std::string&)>& reportProgress);

}  // namespace lockstep::web
