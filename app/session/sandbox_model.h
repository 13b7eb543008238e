// SPDX-License-Identifier: GPL-3.0-or-later
// Each topic's sandbox content, and which of its scenarios the run on screen started from.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "lesson/sandbox.h"
#include "session/run.h"

namespace lockstep::session {

// Functions that return a string return an error message, which is empty on success.
class SandboxModel {
public:
    explicit SandboxModel(Run& run);
    SandboxModel(const SandboxModel&) = delete;
    SandboxModel& operator=(const SandboxModel&) = delete;

    // The content for the current topic. Requires a run.
    const lesson::Sandbox& content() const { return contentOf(run_.timeline().topic()); }
    // Uses this content in place of the topic's built-in file.
    void define(const std::string& topic, lesson::Sandbox content);

    // Opens the topic's first scenario, or its default run if it has no scenarios.
    std::string openTopic(const TopicInterface& topic);
    // Opens one of the current topic's scenarios at step 0, with its script recorded ahead.
    std::string openScenario(std::size_t index);
    // Like Run::restart(), but also replays the current scenario's script as far as it still can.
    std::string restart(const std::function<void(Scenario&)>& change);

    // Changes a setting at the current step, or restarts the run if the setting requires that.
    std::string changeSetting(std::size_t dial, DialValue value);
    // Restarts the run with the seed that the user has typed, unless it is the current one.
    std::string changeSeed(std::string_view typed);
    // Restarts the run. Existing servers keep their names.
    std::string changeServerCount(int count);

    // The scenario that the current run started from, if any.
    std::optional<std::size_t> scenario() const;
    // True for a scenario that the user has only watched, so it does not need to be autosaved.
    bool isUnchangedScenario(const Timeline& timeline) const;

private:
    struct Origin {
        std::weak_ptr<Timeline> timeline;
        std::size_t scenario = 0;
        bool isChanged = false;
    };

    const lesson::Sandbox& contentOf(const TopicInterface& topic) const;
    std::string open(const TopicInterface& topic, std::size_t index);
    const Origin* originOf(const Timeline& timeline) const;

    Run& run_;
    std::map<std::string, lesson::Sandbox> overrides_;
    // A run can come back after a lesson or an undo, so this covers every timeline still in memory.
    std::vector<Origin> origins_;
};

}  // namespace lockstep::session
