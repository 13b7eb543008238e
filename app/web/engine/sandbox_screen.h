// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "session/sandbox/chart_history.h"
#include "session/sandbox/sandbox_settings.h"
#include "web/engine/scripts.h"
#include "web/engine/set_up.h"
#include "web/engine/timeline_track.h"

namespace lockstep::web {

class SandboxScreen final : public Screen {
public:
    explicit SandboxScreen(Context& context);

    // These return an error message, which is empty on success. One must succeed before any use.
    std::string open(const request::OpenSandbox& request);
    std::string openTopic(const std::string& id, const std::string& scenario = {});
    std::string openScript(const std::string& source, const std::string& scenario);
    // This can take the place of them.
    void openRun(std::shared_ptr<OpenedRun> opened);
    SetUpMode& setUp() { return setUp_; }

    void showTab(msg::Tab tab) {
        tab_ = tab;
        isInspecting_ = true;
    }

    msg::SandboxUpdate update();
    msg::ViewUpdate view() override { return update(); }
    std::vector<Stage*> stages() override { return {&stage_}; }
    std::optional<double> timelineHandle() const override {
        return isInspecting_ ? track_.handle() : std::nullopt;
    }

private:
    // Returns false if the topic has no run to continue.
    bool resumeTopic(const std::string& id);
    void addRunCommands();
    void noteReplacedRun();
    // Puts a run on screen with its scenario, and continues its autosave.
    void adopt(std::shared_ptr<OpenedRun> opened);
    const OpenedRun* previousRun() const;
    OpenedRun currentRun() const;
    Nullable<msg::SearchOptions> searchOptions();
    std::optional<msg::SandboxControls> changedControls();
    std::vector<msg::Rule> shownRules();
    msg::SandboxStatus statusView() const;

    Context& context_;
    Stage stage_;
    SetUpMode setUp_;
    TimelineTrack track_;
    session::ChartHistory charts_{stage_};
    std::size_t shownRule_ = 0;
    std::vector<std::string> sentControls_;
    session::SettingList settings_;
    std::shared_ptr<OpenedRun> opened_;  // null once another run has replaced it
    std::string runId_;
    std::size_t edits_ = 0;
    bool hasHadRun_ = false;
    bool isInspecting_ = false;
    msg::Tab tab_ = msg::Tab::rules;
};

}  // namespace lockstep::web
