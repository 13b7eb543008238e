// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "session/sandbox_settings.h"
#include "web/engine/action_menu.h"

namespace lockstep::web {

class SandboxScreen final : public Screen {
public:
    explicit SandboxScreen(Context& context);

    // These return an error message, which is empty on success. One must succeed before any use.
    std::string openTopic(const std::string& id, std::size_t scenario);
    std::string openScript(const std::string& source);

    Json view() override;
    std::vector<Stage*> stages() override { return {&stage_}; }
    bool isAnimating() const override { return stage_.playback.isPlaying(); }
    bool tick(double seconds) override { return stage_.tick(seconds); }

private:
    void addRunCommands();
    void addSearchQueries();
    Json actionsView() const;
    Json flawsView() const;
    Json statusView() const;

    Context& context_;
    Stage stage_;
    ActionMenu menu_;
    std::vector<session::SandboxAction> actions_;
    session::SettingList settings_;
    std::string tab_ = "rules";
};

}  // namespace lockstep::web
