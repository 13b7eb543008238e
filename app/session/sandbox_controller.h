// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox: its scenarios, settings, actions and flaws, and when the simulation plays by itself.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "lesson/sandbox.h"
#include "session/lesson_flow.h"
#include "session/playback.h"
#include "session/run.h"
#include "session/sandbox_actions.h"

namespace lockstep::session {

struct SandboxView {
    struct Button {
        SandboxAction action;
        std::string label;
        std::string refusal;  // why the action is not possible now
    };
    struct Flaw {
        const FlawSpec* spec = nullptr;
        bool isOn = false;
    };

    std::vector<Button> buttons;  // the main actions come first
    std::vector<Flaw> flaws;      // empty while a lesson asks which one is on
    std::string flawsLabel;
};

// Functions that return a string return an error message, which is empty on success.
class SandboxController {
public:
    SandboxController(Run& run, Playback& playback, const LessonFlow& flow);
    SandboxController(const SandboxController&) = delete;
    SandboxController& operator=(const SandboxController&) = delete;

    // Requires a run.
    SandboxView view() const;
    // The content for the current topic. Requires a run.
    const lesson::Sandbox& content() const { return contentOf(run_.timeline().topic()); }
    // Uses this content in place of the topic's built-in file.
    void define(const std::string& topic, lesson::Sandbox content);

    // Opens the topic's first scenario, or its default run if it has no scenarios.
    std::string openTopic(const TopicInterface& topic, bool plays = false);
    // Opens one of the current topic's scenarios at step 0, with its script recorded ahead.
    std::string openScenario(std::size_t index, bool plays = false);
    // Like Run::restart(), but also replays the current scenario's script as far as it still can.
    // A run that was playing keeps playing.
    std::string restart(const std::function<void(Scenario&)>& change);

    // Changes a setting at the current step, or restarts the run if the setting requires that.
    std::string changeSetting(std::size_t dial, DialValue value);
    // The same from text. A duration without a unit has the unit of the current value.
    std::string typeSetting(std::size_t dial, std::string typed);
    // The same for each move of a slider. All moves up to endDrag() are one undo step.
    std::string dragSetting(std::size_t dial, DialValue value);
    void endDrag();
    // Restarts the run with the seed that the user has typed, unless it is the current one.
    std::string changeSeed(std::string_view typed);
    // Restarts the run. Existing servers keep their names.
    std::string changeServerCount(int count);
    std::string toggleFlaw(std::size_t index);
    // Playback pauses while a menu is open, so that its entries stay valid. It continues after
    // an action or when the menu closes, except in a lesson.
    void openMenu() { playback_.suspend(); }
    void closeMenu();

    // The scenario that the current run started from, if any.
    std::optional<std::size_t> scenario() const;
    // True for a scenario that the user has only watched, so it does not need to be autosaved.
    // The same goes for a restarted run that the next restart is replacing.
    bool isUnchangedScenario(const Timeline& timeline) const;

private:
    struct Origin {
        std::weak_ptr<Timeline> timeline;
        std::size_t scenario = 0;
        bool isChanged = false;
    };

    const lesson::Sandbox& contentOf(const TopicInterface& topic) const;
    std::string open(const TopicInterface& topic, std::size_t index);
    std::string playUnless(std::string error, bool plays);
    const Origin* originOf(const Timeline& timeline) const;

    Run& run_;
    Playback& playback_;
    const LessonFlow& flow_;
    bool hasActed_ = false;
    bool isRestarting_ = false;
    std::weak_ptr<Timeline> restarted_;  // by the last restart, until the user acts
    std::optional<std::size_t> draggedSetting_;
    mutable std::optional<std::vector<SandboxAction>> actions_;  // listed on first use
    std::map<std::string, lesson::Sandbox> overrides_;
    // A run can come back after a lesson or an undo, so this covers every timeline still in memory.
    std::vector<Origin> origins_;
};

}  // namespace lockstep::session
