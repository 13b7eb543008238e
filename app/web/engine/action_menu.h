// SPDX-License-Identifier: GPL-3.0-or-later
// The open menu of actions. The page shows its entries, and answers with an entry's index.
#pragma once

#include "session/sandbox_actions.h"
#include "session/target_picker.h"
#include "web/engine/stage.h"

namespace lockstep::web {

class ActionMenu {
public:
    // Suggests the arguments that an offer leaves open, or returns an empty string.
    using Suggest = std::function<std::string(const Offer&)>;

    ActionMenu(Context& context, Stage& stage, Suggest suggest = {})
        : context_(context), stage_(stage), suggest_(std::move(suggest)) {}

    void addCommands(Commands& commands);

    // These act at once if there is nothing to choose.
    void openItem(const std::string& markId);
    void openAction(const session::SandboxAction& action);
    void open(const session::TargetPicker& picker);
    // Asks which servers to separate from the rest.
    void openPartition();

private:
    // Returns false if the gesture means nothing in this diagram.
    bool performGesture(const figures::Gesture& gesture);
    void drag(const Json& request);
    void openList(const std::string& title, const std::vector<Offer>& offers);
    void openPrompt(const std::string& typed, const std::string& error);
    void submitPrompt(const std::string& typed);

    Context& context_;
    Stage& stage_;
    Suggest suggest_;
    session::TargetPicker picker_;  // the open list, or the offer that is being prompted for
};

}  // namespace lockstep::web
